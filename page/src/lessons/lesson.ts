// SPDX-License-Identifier: Apache-2.0
import type { Run } from "../moment";
import type { Choice } from "../protocol";
import type { Selection, ViewName } from "../view";

/** Text that may name what happens in the run. */
type Text = string | ((run: Run) => string);

/** What the page shows at a step. */
export interface Scene {
  /** On the button that shows it. */
  label: string;
  choice: Choice;
  view: ViewName;
  /** Gives null as long as the run has not come so far. */
  find: (run: Run) => { at: number; selection: Selection } | null;
}

interface Step {
  text: Text;
  scene?: Scene;
  /** What to break or to try. */
  task?: Text;
  lookFor?: Text;
  question: string;
  answer: Text;
}

export interface Lesson {
  title: string;
  /** What one knows after it. */
  goal: string;
  steps: Step[];
}

export const lesson = (title: string, goal: string, steps: Step[]): Lesson => ({ title, goal, steps });

export const isSame = (one: Choice, other: Choice): boolean => JSON.stringify(one) === JSON.stringify(other);

export function textIn(run: Run, text: Text): string {
  return typeof text === "string" ? text : text(run);
}

/** The ten participants with this seed and these settings. */
export function classroom(seed: number, ...settings: string[]): Choice {
  return { scenario: "classroom", settings: [`seed=${seed}`, ...settings], actions: [] };
}
