// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import { test } from "node:test";
import { search } from "../src/chain/search";
import { commonRange, intervalText } from "../src/estimates";
import { keepEnglish, localAmount } from "../src/language/language";
import { changeText } from "../src/moment";
import { blockNumber, genesis } from "../src/numbers";
import { shareText } from "../src/texts";
import { marksOf } from "../src/timeline/marks";
import { alice, block, sceneOf } from "./world";

void test("the sign of a change stands next to its digits, even if they are not exact", () => {
  assert.deepEqual([1.5e8, 0, -1.5e8, 9e15, -9e15].map(changeText), ["+1.50", "0.00", "−1.50", "about +90,000,000", "about −90,000,000"]);
});

void test("a page without a catalogue, as the lab's, writes amounts as the laboratory does", () => {
  Object.assign(globalThis, { document: { documentElement: {} } });
  keepEnglish(false);
  assert.equal(localAmount("1.234"), "1.234");
});

void test("a small share does not read as none, nor a large one as all", () => {
  assert.deepEqual([0, 1e-9, 0.001, 0.35, 0.4162, 0.9999, 1].map(shareText), ["0 %", "< 0.001 %", "0.1 %", "35 %", "41.6 %", "> 99.9 %", "100 %"]);
});

void test("an interval does not begin below 0", () => {
  assert.equal(intervalText({ interval: [-0.0129, 0.0367] }, "number"), "0 to 0.0367");
});

void test("two means differ only if their intervals are apart", () => {
  const low = { mean: 2, interval: [1, 3] as [number, number] };
  assert.deepEqual(commonRange(low, { mean: 4, interval: [3, 5] }), { interval: [1, 5] });
  assert.equal(commonRange(low, { mean: 5, interval: [4, 6] }), null);
  assert.equal(commonRange({ mean: 5, interval: [4, 6] }, low), null);
  assert.deepEqual(commonRange(low, { mean: 9 }), {});
});

void test("a search finds names without their accents, and hashes as the page shortens them", () => {
  const { run, names } = sceneOf({ events: [], blocks: [{ ...block(genesis, 1, alice), hash: `0004ab12${"c".repeat(52)}9be0` }] });
  run.world.participants[alice].name = "Zoë Núñez";
  const found = (text: string): string[] => search(run, names, text, () => true).map(({ title }) => title);
  for (const text of ["Zoe", "zoë", "nunez"]) assert.deepEqual(found(text), ["Zoë Núñez"]);
  for (const text of ["0004AB", "0004ab12…9be0", "0004ab12...9be0", "0004ab12…"]) assert.equal(found(text).length, 1, text);
  assert.deepEqual(found("0004ab12…9be1"), []);
});

void test("the labels of the time line do not overlap, however many blocks there are", () => {
  for (const count of [5, 60, 700, 5000]) {
    const blocks = Array.from({ length: count }, (_, index) => block(blockNumber(index), index + 1, alice));
    const { run, names } = sceneOf({ events: [{ at: count, kind: "round", round: 1 }], blocks });
    for (const row of ["above", "below"]) {
      const labels = marksOf(run, names, 800).blocks.filter(({ label }) => label === row);
      labels.slice(1).forEach(({ x, name }, index) => assert.ok(x - labels[index].x >= 4 * (name.length + labels[index].name.length)));
    }
  }
});
