// SPDX-License-Identifier: Apache-2.0
// The race of the lessons: its odds against many played races, and its verdicts against the participants' ledgers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { blockNames } from "../../src/branches";
import { chanceOf, isWinnable, minersOf, mostBlocks, outcomeOf, type Race, scoreOf } from "../../src/lessons/race/rules";
import { chainsOf, keeper, secretChain, turnAt } from "../../src/lessons/race/secret_chain";
import { others, slot } from "../../src/lessons/world";
import { Program } from "../browser/program";
import { Witness } from "./witness";

const seeds = Array.from({ length: 3000 }, (_, index) => index + 1);

function agrees(wins: boolean[], chance: number, what: unknown): void {
  const [count, expected] = [wins.filter(Boolean).length, chance * wins.length];
  assert.ok(Math.abs(count - expected) <= 1 + 3.5 * Math.sqrt(expected * (1 - chance)), `${JSON.stringify(what)}: ${count} wins, not ${expected}`);
}

void test("the chance agrees with many played races, with the hundred that are shown, and from each score", () => {
  for (const percent of [10, 20, 30, 45, 50, 60]) {
    for (const confirmations of [1, 3, 6]) {
      const terms = { percent, confirmations };
      const wins = seeds.map((seed) => isWinnable(terms, seed));
      agrees(wins, chanceOf(terms), terms);
      agrees(wins.slice(0, 100), chanceOf(terms), terms);
      for (const own of [0, 1, 2, 3]) {
        const reached = wins.filter((_, index) => scoreOf({ ...terms, seed: seeds[index], blocks: 3 }).own === own);
        agrees(reached, chanceOf(terms, { own, theirs: 3 - own }), { ...terms, own });
      }
    }
  }
});

void test("after the delivery, a minority's chance is that of the gambler's ruin", () => {
  for (const behind of [0, 1, 4]) assert.ok(Math.abs(chanceOf({ percent: 30, confirmations: 2 }, { own: 2, theirs: 2 + behind }) - (3 / 7) ** (behind + 1)) < 1e-6);
});

void test("each verdict is true of the ledgers", async (context) => {
  const program = await Program.start();
  context.after(() => program.end());
  const outcomes = new Set();
  const short = seeds.slice(0, 40).map((seed): Race => ({ percent: 50, confirmations: 1 + (seed % 3), seed, blocks: 1 + (seed % 7), end: seed % 5 === 0 ? "abandoned" : "published" }));
  const longest = (["abandoned", "published"] as const).map((end): Race => ({ percent: 70, confirmations: 6, seed: 41, blocks: mostBlocks, end }));
  for (const race of [...short, ...longest]) {
    const { seed } = race;
    const run = await program.simulate(secretChain(minersOf(race), race.end === "published"));
    assert.deepEqual([run.failure, run.world.warnings, run.result?.warnings], [undefined, [], []]);
    const [before, after, last] = [turnAt(race.blocks) - 1, turnAt(race.blocks) + slot(1) - 1, Infinity].map((at) => new Witness(run, blockNames(run)).at(at));
    const payment = Array.from(run.payments.keys()).find((one) => run.payments[one].outputs[0].owner === keeper) ?? assert.fail();
    const isDelivered = before.confirmed(payment) === 9 && run.blocks[before.tips.get(keeper) ?? assert.fail()].height >= race.confirmations;
    const outcome = outcomeOf(race);
    const isUndone = outcome === "won" || outcome === "early";
    const { own, theirs } = chainsOf(run, race.blocks);
    assert.deepEqual({ own: own.at(-1)?.height ?? 0, theirs: theirs.at(-1)?.height ?? 0 }, scoreOf(race), `seed ${seed}`);
    assert.equal(last.confirmed(payment), isUndone ? 0 : 10, `seed ${seed}`);
    assert.equal(outcome === "won", isUndone && isDelivered, `seed ${seed}`);
    if (race.end === "published") assert.equal(others.filter((who) => before.tips.get(who) !== after.tips.get(who)).length, isUndone ? 9 : 0, `seed ${seed}`);
    outcomes.add(outcome);
  }
  assert.equal(outcomes.size, 5);
});
