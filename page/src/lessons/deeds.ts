// SPDX-License-Identifier: Apache-2.0
// What the student has done stays done: only "Start again" removes it.
import type { Answers, Step } from "./step";

type Deed = Pick<Step, "name" | "deed" | "isWon">;

const keptPrefix = "done.";

/** 0 if the step is not done, 1 if it is, and 2 if the student has also won. */
const meritOf = ({ deed, isWon }: Deed, answers: Answers): number => (deed?.(answers) ? (isWon?.(answers) ? 2 : 1) : 0);

/** The answers with which the student has best finished this step, the latest among equals; undefined if there are none. */
export function doneIn(step: Deed, answers: Answers): Answers | undefined {
  const kept = Object.fromEntries(new URLSearchParams(answers[keptPrefix + step.name]));
  const best = meritOf(step, kept) > meritOf(step, answers) ? kept : answers;
  return meritOf(step, best) > 0 ? best : undefined;
}

/** The answers after the student has given or withdrawn one. All others stay. A deed that this undoes keeps a copy of the old answers. */
export function withAnswer(steps: Deed[], answers: Answers, name: string, answer: string | undefined): Answers {
  const given = (all: Answers): [string, string][] => Object.entries(all).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]]));
  const changed = Object.fromEntries(given({ ...answers, [name]: answer }));
  const copy = new URLSearchParams(given(answers).filter(([key]) => !key.startsWith(keptPrefix))).toString();
  const undone = steps.filter((step) => doneIn(step, answers) === answers && meritOf(step, changed) < meritOf(step, answers));
  return { ...changed, ...Object.fromEntries(undone.map((step) => [keptPrefix + step.name, copy])) };
}
