// SPDX-License-Identifier: Apache-2.0
// What a step of the path is.
import type { ReactNode } from "react";
import type { Choice } from "#messages/run";
import type { Run } from "../moment";
import type { ThingName } from "./drawings/things";

/** What the student has chosen, by the name of the step. It comes from the browser's storage, so it may be any text. */
export type Answers = Readonly<Record<string, string | undefined>>;

export interface StepProps {
  /** The whole run of the step's choice for these answers. */
  run: Run;
  answers: Answers;
  /** The answer to this step. */
  answer: string | undefined;
  give: (answer: string) => void;
}

export interface Step {
  /** Links and stored progress have this name, so it must not change. */
  name: string;
  /** The run that the step shows. Where the student has skipped a step, it has an example. */
  choice: (answers: Answers) => Choice;
  /** The moment at which the laboratory opens that run. Without it, the run plays from its start. */
  at?: number;
  /** The answer that a clicker gives. A prediction has none, and is only revealed. */
  example?: string;
  /** Says what the student did, and gives no text if the step is not done. It must not read the run. */
  deed?: (answers: Answers) => string | false | undefined;
  /** Whether the deed is a win, which a later loss does not replace. */
  isWon?: (answers: Answers) => boolean;
  /** The step's place on the sheet. Of steps with the same thing, the sheet shows the last one that is done. */
  badge?: { thing: ThingName; title?: string };
  View: (props: StepProps) => ReactNode;
}

export interface Part {
  title: string;
  steps: Step[];
}
