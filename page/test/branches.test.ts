// SPDX-License-Identifier: Apache-2.0
// Nothing in the names, colours and rows of blocks tells which branch wins.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Event, ParticipantNumber } from "#messages/run";
import { colourOf } from "../src/branches";
import { rowsOf } from "../src/chain/tree";
import { blockNumber } from "../src/numbers";
import { standingsAt } from "../src/standings";
import { alice, block, bob, carol, sceneOf, tip } from "./world";

/** Each step is a miner and the block that it builds on; or a participant and the block that it changes to. */
function sceneAfter(steps: ["mines" | "takes", ParticipantNumber, number][], attacker?: ParticipantNumber): ReturnType<typeof sceneOf> {
  const blocks = [block(null, 0, null)];
  const events = steps.flatMap(([what, who, number], index): Event[] => {
    if (what === "takes") return [tip(index + 1, who, blockNumber(number))];
    const found = blockNumber(blocks.push(block(blockNumber(number), blocks[number].height + 1, who)) - 1);
    return [{ at: index + 1, kind: "mined", who, block: found }, tip(index + 1, who, found)];
  });
  return sceneOf({ events, blocks: blocks.slice(1), attacker });
}

const fork: Parameters<typeof sceneAfter>[0] = [["mines", alice, 0], ["mines", carol, 0], ["takes", bob, 1]];

void test("a branch keeps its letter, whoever finds a block first, until nobody follows another", () => {
  const { names } = sceneAfter([
    ...fork,
    ["mines", carol, 2],
    ["mines", alice, 1],
    ["mines", carol, 3],
    ["mines", carol, 5],
    ["takes", alice, 6],
    ["takes", bob, 6],
    ["mines", bob, 6],
  ]);
  assert.deepEqual(names, ["0", "1a", "1b", "2b", "2a", "3b", "4b", "5"]);
});

void test("the blocks of a fork look the same whichever of them wins", () => {
  const looks = [1, 2].map((winner) => {
    const { run, names } = sceneAfter([...fork, ["mines", bob, winner], ["takes", alice, 3], ["takes", carol, 3]]);
    const { standings } = standingsAt(run, sceneAfter(fork).moment);
    return [1, 2].map(blockNumber).map((one) => [names[one], colourOf(names[one]), rowsOf(run)[one], standings.get(one)]);
  });
  assert.deepEqual(looks[0], looks[1]);
  assert.notEqual(looks[0][0][1], looks[0][1][1]);
});

void test("the honest branch does not look like the deviation when an attacker was first", () => {
  const { run, names } = sceneAfter([["mines", carol, 0], ["mines", carol, 1], ["mines", alice, 0], ["takes", bob, 3], ["mines", bob, 3]], carol);
  assert.deepEqual(names, ["0", "1b", "2b", "1a", "2a"]);
  assert.deepEqual(rowsOf(run), [0, 1, 1, 0, 0]);
});

void test("no two blocks of any tree have the same name or the same place", () => {
  let state = 1;
  const random = (below: number): number => (state = (state * 48_271) % 2_147_483_647) % below;
  for (const reach of [2, 5, 40, 300]) {
    const { run, names } = sceneAfter(Array.from({ length: 300 }, (_, count) => ["mines", alice, Math.max(0, count - random(reach))]));
    const rows = rowsOf(run);
    assert.equal(new Set(names).size, 301);
    assert.equal(new Set(run.blocks.map(({ height }, number) => `${height} ${rows[number]}`)).size, 301);
  }
});
