// SPDX-License-Identifier: Apache-2.0
// Whatever a student answers or withdraws, her other answers and her deeds stay.
import assert from "node:assert/strict";
import { test } from "node:test";
import { doneIn, withAnswer } from "../../src/lessons/deeds";
import { readProgress } from "../../src/lessons/progress";
import { isWinnable } from "../../src/lessons/race/rules";
import type { Answers } from "../../src/lessons/step";

const texts = [undefined, "", "1", "2", "a&b=c", "%"];

/** One deed also reads another step's answer, as the fork reads the cut. */
const steps = [
  { name: "cut" },
  { name: "sides", deed: ({ cut, sides }: Answers) => cut === sides && sides !== undefined && "forked" },
  { name: "race", deed: ({ race }: Answers) => race !== undefined && "raced", isWon: ({ race }: Answers) => race === "a&b=c" },
];

void test("an answer changes only itself, and no deed leaves the sheet", () => {
  let state = 1;
  const pick = <Value>(values: Value[]): Value => values[(state = (state * 48_271) % 2_147_483_647) % values.length];
  const everDone = new Set<string>();
  for (let student = 0; student < 20; student += 1) {
    let answers: Answers = {};
    for (let move = 0; move < 300; move += 1) {
      const [{ name }, answer] = [pick(steps), pick(texts)];
      const changed = withAnswer(steps, answers, name, answer);
      for (const step of steps) {
        assert.equal(changed[step.name], step.name === name ? answer : answers[step.name]);
        if (!doneIn(step, answers)) continue;
        everDone.add(step.name);
        assert.ok(doneIn(step, changed), `${name}=${answer} has undone ${step.name}`);
        if (step.isWon?.(doneIn(step, answers) ?? {})) assert.ok(step.isWon(doneIn(step, changed) ?? {}), "a loss has replaced a win");
      }
      answers = changed;
    }
    assert.ok(JSON.stringify(answers).length < 200);
  }
  assert.equal(everDone.size, steps.filter(({ deed }) => deed).length);
});

void test("the progress that each release has saved opens, and stays the same when it is saved again", () => {
  const releases: [release: string, saved: string, step: string, answers: Answers][] = [
    ["0.2.0", "bank=200&buy=7&twice=1&nonce=1000&step=right", "vote", { bank: "200", twice: "7,1", nonce: "1000" }],
    ["0.2.0, with one seller", "buy=7&step=buy", "twice", { twice: "7," }],
    ["0.2.0, whose clicker named Ivan twice and meant Grace", "buy=8&twice=8&step=lost", "heal", { twice: "8,6" }],
    ["0.2.0, without answers", "step=spot", "bank", {}],
    ["0.2.0, at the change", "pay=1&step=change", "pay", { pay: "1" }],
    ["0.3.0", "twice=7%2C1&vote=9&step=vote", "vote", { twice: "7,1", vote: "9" }],
    ["0.4.0", "twice=7%2C1&vote=9+7&nonce=1000+12&step=nonce", "nonce", { twice: "7,1", vote: "9 7", nonce: "1000 12" }],
  ];
  for (const [release, saved, step, answers] of releases) {
    assert.deepEqual(readProgress(saved), { step, answers }, release);
    assert.deepEqual(readProgress(new URLSearchParams({ ...answers, step }).toString()), { step, answers }, release);
  }
});

void test("the last race needs few draws", () => {
  const wins = Array.from({ length: 1000 }, (_, seed) => isWinnable({ percent: 55, confirmations: 6 }, seed + 1, 40));
  assert.ok(wins.filter(Boolean).length > 700);
});
