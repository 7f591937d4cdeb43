// SPDX-License-Identifier: Apache-2.0
// Links and saved progress of earlier releases lead to the step that has the same subject.
import type { Answers } from "./step";
import { grace, ivan } from "./world";

/** The six lessons of commit becb13a, whose links read #lesson=3.2. */
const stepsOfLessons = [
  ["pay", "steal", "pay", "settle", "cut"],
  ["hash", "nonce", "nonce", "alter", "reward", "nonce"],
  ["sides", "heal", "sides", "heal"],
  ["twice", "settle", "attack"],
  ["alter", "alter", "cover", "steal"],
  ["attack", "attack", "majority", "wait"],
];

/** The name of the step for "2.3", or for "2", which meant "2.1". The opening if there was no such step. */
export function stepOfOldLesson(text: string): string {
  const [lesson, step = 1] = text.split(".").map(Number);
  return stepsOfLessons[lesson - 1]?.[step - 1] ?? "start";
}

/** Steps of commit 50e74a1 that are now part of another. */
const successors = new Map(Object.entries({ spot: "bank", change: "pay", buy: "twice", right: "vote", lost: "heal" }));

export const currentStep = (name: string): string => successors.get(name) ?? name;

/** Commit 50e74a1 has the first seller in `buy`, and only the second one in `twice`. */
export function currentAnswers({ buy, ...answers }: Answers): Answers {
  const { twice } = answers;
  if (twice?.includes(",") || (buy ?? twice) === undefined) return answers;
  const first = buy ?? `${grace}`;
  const example = first === `${ivan}` ? grace : ivan;
  return { ...answers, twice: `${first},${twice === first ? example : (twice ?? "")}` };
}
