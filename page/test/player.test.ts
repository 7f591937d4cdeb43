// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BlockNumber, Event } from "#messages/run";
import { blockNumber, genesis } from "../src/numbers";
import { Player } from "../src/player";
import { tell } from "../src/story/tell";
import { alice, block, bob, carol, sceneOf, tip } from "./world";

const [block1, block2, block3] = [1, 2, 3].map(blockNumber);
const blocks = [block(genesis, 1, alice), block(genesis, 1, carol), block(block1, 2, alice)];
const reorganisation = [tip(1, alice, block1), tip(1, carol, block2), ...[alice, bob, carol].map((who) => tip(3, who, block3))];

/** The card's title after a page has followed real nodes for ten seconds. */
function lastTitle(events: Event[]): string {
  let drawFrame: FrameRequestCallback = () => assert.fail("the player has asked for no frame");
  globalThis.requestAnimationFrame = (callback) => {
    drawFrame = callback;
    return 0;
  };
  const scene = sceneOf({ events, blocks });
  const player = new Player({ ...scene.run, now: 0 }, true);
  player.follow();
  const start = performance.now();
  for (let milliseconds = 0; milliseconds <= 10_000; milliseconds += 20) {
    player.extend({ ...scene.run, now: milliseconds / 1000 });
    drawFrame(start + milliseconds);
  }
  return tell({ ...scene, moment: player.state().moment }).title;
}

void test("an earlier event does not hide the last one of real nodes for ever", () => {
  for (let at = 3; at < 6; at += 0.25) {
    assert.equal(lastTitle([...reorganisation, { at, kind: "roundsOver" }]), "The rounds are over");
    assert.match(lastTitle([...reorganisation, { at, kind: "notPaid", who: bob, detail: "too few coins" }]), /^Bob /);
  }
});

void test("a late report of an older block does not hide that all agree", () => {
  const tips = [block1, block3].flatMap((reached) => [alice, bob, carol].map((who) => tip(1, who, reached)));
  const mined = (found: BlockNumber): Event => ({ at: 1, kind: "mined", who: alice, block: found });
  for (let older = 0; older <= tips.length; older += 1) {
    for (let newer = 0; newer <= tips.length + 1; newer += 1) {
      const events = [...tips];
      events.splice(older, 0, mined(block1));
      events.splice(newer, 0, mined(block3));
      assert.match(lastTitle(events), /agree/);
    }
  }
});
