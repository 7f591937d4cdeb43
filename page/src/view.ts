// SPDX-License-Identifier: Apache-2.0
// What each view of the page is given.
import type { Moment, Run } from "./moment";
import type { Action, BlockNumber, ByBlock, Choice, ParticipantNumber, PaymentNumber, Start } from "./protocol";

/** What the visitor looks at more closely. */
export type Selection =
  | { kind: "participant"; number: ParticipantNumber }
  | { kind: "block"; number: BlockNumber }
  | { kind: "payment"; number: PaymentNumber }
  | { kind: "address"; owner: string }
  | null;

export type ViewName = "network" | "chain" | "figures" | "lessons" | "compare";

export interface ViewProps {
  start: Start;
  run: Run;
  choice: Choice;
  moment: Moment;
  /** Short names of all blocks, such as "1a". */
  names: ByBlock<string>;
  selection: Selection;
  select: (selection: Selection) => void;
  /** Shows another view. */
  show: (view: ViewName) => void;
  /** Moves the play head, and pauses. */
  seek: (at: number) => void;
  /** Does something at the moment that is shown, and plays on from there. Real nodes do it now. */
  act: (action: Action) => void;
  /** Starts another run. The play head stays where it is if `keepTime`. */
  restart: (choice: Choice, keepTime?: boolean) => void;
}
