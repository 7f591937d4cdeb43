// SPDX-License-Identifier: Apache-2.0
// The student's progress, which the browser keeps.
import { recall, remember } from "../storage";
import type { Answers } from "./step";
import { grace, ivan } from "./world";

export interface Progress {
  /** The name of the step that was shown last; empty before the first. */
  step: string;
  answers: Answers;
}

export const noProgress: Progress = { step: "", answers: {} };

const key = "bezant-lessons";

/** Steps of release 0.2.0 that are now part of another. */
const successors = new Map(Object.entries({ spot: "bank", change: "pay", buy: "twice", right: "vote", lost: "heal" }));

/** Release 0.2.0 saved the first seller in `buy`, and only the second one in `twice`. */
function withBothSellers({ buy, ...answers }: Answers): Answers {
  const { twice } = answers;
  if (twice?.includes(",") || (buy ?? twice) === undefined) return answers;
  const first = buy ?? `${grace}`;
  const example = first === `${ivan}` ? grace : ivan;
  return { ...answers, twice: `${first},${twice === first ? example : (twice ?? "")}` };
}

/** The progress that any release has saved, with today's steps and answers. What cannot be read counts as no progress. */
export function readProgress(saved: string): Progress {
  const { step = "", ...answers } = Object.fromEntries(new URLSearchParams(saved));
  return { step: successors.get(step) ?? step, answers: withBothSellers(answers) };
}

export const recallProgress = (): Progress => readProgress(recall("localStorage", key) ?? "");

export function rememberProgress({ step, answers }: Progress): void {
  remember("localStorage", key, new URLSearchParams({ ...answers, step }).toString());
}
