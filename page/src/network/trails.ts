// SPDX-License-Identifier: Apache-2.0
// What the visitor follows through the network, and who has it.
import type { ParticipantNumber, PaymentNumber } from "#messages/run";
import { cached } from "../cached";
import { payerAndPayee } from "../chain/owners";
import { arrivalsOf, whereIs } from "../chain/spread";
import type { Moment, Run } from "../moment";
import type { ByBlock } from "../numbers";
import type { Traveller } from "../view";

export interface Trail {
  what: Traveller;
  /** "Alice → Bob" or "block 3". */
  label: string;
  /** What marks those that have it: a tick, or a letter if there are two trails. */
  sign: string;
  colour: "payment" | "ink";
  holders: Set<ParticipantNumber>;
  refusers: Set<ParticipantNumber>;
}

/** For each payment, the first other one of the same coin that a participant saw. */
const rivalsIn = cached((run: Run): Map<PaymentNumber, PaymentNumber> => {
  const rivals = new Map<PaymentNumber, PaymentNumber>();
  for (const event of run.events) {
    if (event.kind !== "doubleSpend") continue;
    if (!rivals.has(event.payment)) rivals.set(event.payment, event.refused);
    if (!rivals.has(event.refused)) rivals.set(event.refused, event.payment);
  }
  return rivals;
});

export function labelOf(run: Run, names: ByBlock<string>, what: Traveller): string {
  if (what.kind === "block") return `block ${names[what.number]}`;
  const { from, to } = payerAndPayee(run.world, run.payments[what.number]);
  return `${from} → ${to}`;
}

function holdersOf(run: Run, moment: Moment, what: Traveller): ParticipantNumber[] {
  if (what.kind === "block") return arrivalsOf(run, what, moment.events).flatMap(({ who, refused }) => (refused ? [] : [who]));
  const { waiting, confirmed } = whereIs(run, moment, what.number);
  return [...waiting, ...Array.from(confirmed.values()).flat()];
}

/** The trail of what is followed, and that of another payment of the same coin if there is one. */
export function trailsAt(run: Run, moment: Moment, names: ByBlock<string>, followed: Traveller | null): Trail[] {
  if (!followed) return [];
  const rival = followed.kind === "payment" ? rivalsIn(run).get(followed.number) : undefined;
  const all: Traveller[] = rival === undefined ? [followed] : [followed, { kind: "payment", number: rival }];
  return all.map((what, index) => ({
    what,
    label: labelOf(run, names, what),
    sign: all.length === 1 ? "✓" : "AB"[index],
    colour: index === 0 ? "payment" : "ink",
    holders: new Set(holdersOf(run, moment, what)),
    refusers: (what.kind === "block" ? moment.refusedBlocks.get(what.number) : moment.refusedPayments.get(what.number))?.by ?? new Set(),
  }));
}
