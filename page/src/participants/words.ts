// SPDX-License-Identifier: Apache-2.0
// What a participant did and saw, in words.
import type { Event, ParticipantNumber, PaymentNumber } from "#messages/run";
import { ownerName, partsOf, payerAndPayee, totalOf } from "../chain/owners";
import { ruleOf } from "../chain/rules";
import { shortAmount } from "../amounts";
import { isConsequence, type Run } from "../moment";
import type { ByBlock } from "../numbers";

function sum(run: Run, payment: PaymentNumber): string {
  return `${shortAmount(totalOf(partsOf(run.payments[payment]).paid))} BZT`;
}

function payment(run: Run, number: PaymentNumber): string {
  const { from, to } = payerAndPayee(run.world, run.payments[number]);
  return `a payment of ${sum(run, number)} from ${from} to ${to}`;
}

/** For example "found block 3"; null if the event does not concern this participant. */
function wordsFor(run: Run, names: ByBlock<string>, event: Event, who: ParticipantNumber): string | null {
  if (event.kind === "connected" || event.kind === "disconnected") {
    if (event.who !== who && event.other !== who) return null;
    const other = ownerName(run.world, event.who === who ? event.other : event.who);
    return event.kind === "connected" ? `connected to ${other}` : `lost the connection to ${other}`;
  }
  if (isConsequence(event) || !("who" in event) || event.who !== who) return null;
  switch (event.kind) {
    case "started":
      return "started";
    case "stopped":
      return "stopped";
    case "mines":
      return "began to mine";
    case "rests":
      return "stopped mining";
    case "mined":
      return `${run.world.signers > 0 ? "proposed" : "found"} block ${names[event.block]}`;
    case "tip":
      return `follows block ${names[event.block]}`;
    case "stale":
      return `received block ${names[event.block]}, but stays on its branch`;
    case "blockRefused":
      return `refused block ${names[event.block]}: ${ruleOf(event.rule).title.toLowerCase()}`;
    case "paid":
      return partsOf(run.payments[event.payment]).payer === who
        ? `paid ${payerAndPayee(run.world, run.payments[event.payment]).to} ${sum(run, event.payment)}`
        : `was handed ${payment(run, event.payment)}`;
    case "held":
      return `received ${payment(run, event.payment)}`;
    case "paymentRefused":
      return `refused ${payment(run, event.payment)}: ${ruleOf(event.rule).title.toLowerCase()}`;
    case "doubleSpend":
      return `saw a second payment of one coin: ${payment(run, event.refused)}`;
    case "notPaid":
      return `could not pay: ${event.detail}`;
    case "cheat":
      return "tried to cheat";
    case "peerDropped":
      return `disconnected a peer: ${event.detail}`;
  }
}

/** The newest events of a participant among the first `events` events, the newest first. */
export function lastEvents(
  run: Run,
  names: ByBlock<string>,
  events: number,
  who: ParticipantNumber,
): { at: number; words: string }[] {
  const most = 10;
  const found: { at: number; words: string }[] = [];
  for (let next = events - 1; next >= 0 && found.length < most; next -= 1) {
    const event = run.events[next];
    const words = wordsFor(run, names, event, who);
    if (words !== null) found.push({ at: event.at, words });
  }
  return found;
}
