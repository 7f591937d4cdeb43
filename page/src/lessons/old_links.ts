// SPDX-License-Identifier: Apache-2.0
// Links to the six lessons of commit becb13a, such as #lesson=3.2, lead to the step that has the same subject.
const stepsOfLessons = [
  ["pay", "steal", "pay", "settle", "cut"],
  ["hash", "nonce", "nonce", "alter", "reward", "nonce"],
  ["sides", "heal", "sides", "lost"],
  ["buy", "settle", "attack"],
  ["alter", "alter", "cover", "steal"],
  ["attack", "attack", "majority", "wait"],
];

/** The name of the step for "2.3", or for "2", which meant "2.1". The opening if there was no such step. */
export function stepOfOldLesson(text: string): string {
  const [lesson, step = 1] = text.split(".").map(Number);
  return stepsOfLessons[lesson - 1]?.[step - 1] ?? "start";
}
