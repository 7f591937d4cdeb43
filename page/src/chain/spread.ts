// SPDX-License-Identifier: Apache-2.0
// Who had a block or a payment when, and from whom.
import type { Run } from "../moment";
import type { BlockNumber, Event, ParticipantNumber, PaymentNumber } from "../protocol";

export interface NumberOf {
  block: BlockNumber;
  payment: PaymentNumber;
}

export type Subject = keyof NumberOf;

interface Arrival {
  who: ParticipantNumber;
  at: number;
  /** Null where it was made, or where the sender is not known. */
  from: ParticipantNumber | null;
  refused: boolean;
}

/** All who have had it until `until`, the first one first. */
export function arrivalsOf<What extends Subject>(
  run: Run,
  what: What,
  number: NumberOf[What],
  until: number,
): Arrival[] {
  const arrivals = new Map<ParticipantNumber, Arrival>();
  const note = (who: ParticipantNumber, at: number, from: ParticipantNumber | null): void => {
    const known = arrivals.get(who);
    if (at <= until && (!known || at < known.at)) arrivals.set(who, { who, at, from, refused: false });
  };
  for (const transfer of run.transfers) {
    if (transfer.what === what && transfer.number === number) note(transfer.to, transfer.arrives, transfer.from);
  }
  for (const event of run.events) {
    if (event.at > until) break;
    if (!("who" in event) || !isAbout(event, what, number)) continue;
    note(event.who, event.at, null);
    const arrival = arrivals.get(event.who);
    if (arrival && (event.kind === "blockRefused" || event.kind === "paymentRefused")) arrival.refused = true;
  }
  return Array.from(arrivals.values()).sort((one, other) => one.at - other.at);
}

function isAbout(event: Event, what: Subject, number: NumberOf[Subject]): boolean {
  switch (event.kind) {
    case "mined":
    case "tip":
    case "stale":
    case "blockRefused":
      return what === "block" && event.block === number;
    case "paid":
    case "held":
    case "paymentRefused":
      return what === "payment" && event.payment === number;
    default:
      return false;
  }
}
