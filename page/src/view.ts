// SPDX-License-Identifier: Apache-2.0
// What each view of the page is given.
import type { Action, BlockNumber, Choice, Effort, ParticipantNumber, PaymentNumber, Start } from "#messages/run";
import type { Moment, Run } from "./moment";
import type { ByBlock } from "./numbers";

/** What travels through the network. */
export type Traveller = { kind: "block"; number: BlockNumber } | { kind: "payment"; number: PaymentNumber };

/** What the visitor looks at more closely. */
export type Selection = Traveller | { kind: "participant"; number: ParticipantNumber } | { kind: "address"; owner: string } | null;

export const viewNames = [
  "network",
  "chain",
  "alter",
  "mining",
  "difficulty",
  "hash",
  "signature",
  "figures",
  "compare",
] as const;
export type ViewName = (typeof viewNames)[number];

/** Where the visitor is in a run, apart from the moment. */
export interface Place {
  view: ViewName;
  selection: Selection;
  /** What has a label in the picture of the network. */
  followed: Traveller | null;
  /** How far the forger goes in the view "alter". */
  effort: Effort;
  /** The step of the lessons that is shown in place of the laboratory; "start" is their opening. */
  step: string | null;
}

export interface ViewProps extends Place {
  start: Start;
  run: Run;
  choice: Choice;
  /** The state after the last event. While the run plays, `now` is later than its time. */
  moment: Moment;
  /** Short names of all blocks, such as "1a". */
  names: ByBlock<string>;
  /** Whether another run is being simulated, which is to replace this one. */
  isLoading: boolean;
  /** The time that is shown, rounded up to a millisecond. */
  now: () => number;
  select: (selection: Selection) => void;
  /** Changes the place. Another view is a step that the browser's back button undoes. */
  move: (place: Partial<Place>) => void;
  /** Moves the play head, and pauses. */
  seek: (at: number) => void;
  /** Does something at the moment that is shown, and plays on from there. Real nodes do it now. */
  act: (action: Action) => void;
  /** Starts another run, and plays it from this moment on, or from its start. */
  restart: (choice: Choice, at?: number) => void;
}
