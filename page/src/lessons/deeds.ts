// SPDX-License-Identifier: Apache-2.0
// What the student has done stays done: only "Start again" removes it.
import type { Answers, Step } from "./step";

type Deed = Pick<Step, "name" | "deed">;

const keptPrefix = "done.";

/** The answers with which the student has last finished this step; undefined if there are none. */
export function doneIn({ name, deed }: Deed, answers: Answers): Answers | undefined {
  return [answers, Object.fromEntries(new URLSearchParams(answers[keptPrefix + name]))].find((each) => deed?.(each));
}

/** The answers after the student has given or withdrawn one. All others stay. A deed that this undoes keeps a copy of the old answers. */
export function withAnswer(steps: Deed[], answers: Answers, name: string, answer: string | undefined): Answers {
  const given = (all: Answers): [string, string][] => Object.entries(all).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]]));
  const changed = Object.fromEntries(given({ ...answers, [name]: answer }));
  const copy = new URLSearchParams(given(answers).filter(([key]) => !key.startsWith(keptPrefix))).toString();
  const undone = steps.filter(({ deed }) => deed?.(answers) && !deed(changed));
  return { ...changed, ...Object.fromEntries(undone.map((step) => [keptPrefix + step.name, copy])) };
}
