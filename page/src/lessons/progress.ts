// SPDX-License-Identifier: Apache-2.0
// The student's progress, which the browser keeps.
import { recall, remember } from "../storage";
import type { Answers } from "./step";

export interface Progress {
  /** The name of the step that was shown last; empty before the first. */
  step: string;
  answers: Answers;
}

export const noProgress: Progress = { step: "", answers: {} };

const key = "bezant-lessons";

/** What cannot be read counts as no progress. */
export function recallProgress(): Progress {
  const { step = "", ...answers } = Object.fromEntries(new URLSearchParams(recall("localStorage", key) ?? ""));
  return { step, answers };
}

export function rememberProgress({ step, answers }: Progress): void {
  remember("localStorage", key, new URLSearchParams({ ...answers, step }).toString());
}
