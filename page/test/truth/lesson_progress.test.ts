// SPDX-License-Identifier: Apache-2.0
// Whatever a student answers or withdraws, her other answers and her deeds stay.
import assert from "node:assert/strict";
import { test } from "node:test";
import { doneIn, withAnswer } from "../../src/lessons/deeds";
import { currentAnswers } from "../../src/lessons/old_steps";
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

void test("a clicker of commit 50e74a1 that named Ivan twice has meant Grace", () => {
  assert.deepEqual(currentAnswers({ buy: "8", twice: "8" }), { twice: "8,6" });
});

void test("the last race needs few draws", () => {
  const wins = Array.from({ length: 1000 }, (_, seed) => isWinnable({ percent: 55, confirmations: 6 }, seed + 1, 40));
  assert.ok(wins.filter(Boolean).length > 700);
});
