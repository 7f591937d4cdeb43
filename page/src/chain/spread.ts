// SPDX-License-Identifier: Apache-2.0
// Who has a block or a payment, and who had it when.
import type { BlockNumber, Event, ParticipantNumber, PaymentNumber } from "#messages/run";
import { cached } from "../cached";
import { isAncestor, type Moment, type Run } from "../moment";
import { counted } from "../texts";
import type { Traveller } from "../view";

export interface Arrival {
  who: ParticipantNumber;
  at: number;
  refused: boolean;
  /** The index of its event. */
  index: number;
}

/** Gives a test for whether an event brings this block or payment to its participant. */
function bringerOf(run: Run, what: Traveller): (event: Event) => boolean {
  if (what.kind === "payment") {
    return (event) => (event.kind === "paid" || event.kind === "held" || event.kind === "paymentRefused") && event.payment === what.number;
  }
  const later = new Set([what.number]);
  run.blocks.forEach(({ previous }, block) => previous !== null && later.has(previous) && later.add(block));
  return (event) => {
    if (event.kind === "tip" || event.kind === "stale") return later.has(event.block);
    return (event.kind === "mined" || event.kind === "blockRefused") && event.block === what.number;
  };
}

function allArrivals(run: Run, what: Traveller): Arrival[] {
  const brings = bringerOf(run, what);
  const arrivals = new Map<ParticipantNumber, Arrival>();
  for (let index = 0; index < run.events.length && arrivals.size < run.world.participants.length; index += 1) {
    const event = run.events[index];
    if (!("who" in event) || !brings(event) || arrivals.has(event.who)) continue;
    arrivals.set(event.who, { who: event.who, at: event.at, refused: event.kind.endsWith("Refused"), index });
  }
  return Array.from(arrivals.values());
}

const arrivalsIn = cached<Run, Map<string, Arrival[]>>(() => new Map());

/** All that it has reached in the first `events` events, the first one first. A payment in a block does not count. */
export function arrivalsOf(run: Run, what: Traveller, events = run.events.length): Arrival[] {
  const key = `${what.kind} ${what.number}`;
  const arrivals = arrivalsIn(run).get(key) ?? allArrivals(run, what);
  arrivalsIn(run).set(key, arrivals);
  return arrivals.filter(({ index }) => index < events);
}

/** The program records other participants' pools only in worlds up to this size. */
export const hasPools = (run: Run): boolean => run.world.participants.length <= 200;

export interface Whereabouts {
  /** The running participants that have the payment in their pool. */
  waiting: ParticipantNumber[];
  /** Those that have it in their best chain, by the block that contains it. */
  confirmed: Map<BlockNumber, ParticipantNumber[]>;
}

export function whereIs(run: Run, moment: Moment, payment: PaymentNumber): Whereabouts {
  const running = moment.running.flatMap((runs, who) => (runs ? [who] : []));
  const tips = Array.from(new Set(running.map((who) => moment.tips[who])));
  const confirmed = new Map<BlockNumber, ParticipantNumber[]>();
  for (const block of moment.known) {
    if (!run.blocks[block].payments.includes(payment)) continue;
    const later = new Set(tips.filter((tip) => isAncestor(run.blocks, block, tip)));
    if (later.size > 0) confirmed.set(block, running.filter((who) => later.has(moment.tips[who])));
  }
  return { waiting: running.filter((who) => moment.pools[who].has(payment)), confirmed };
}

/** "3 of 10 participants have", for a count among all. */
export function soManyHave(run: Run, count: number): string {
  const all = run.world.participants.length.toLocaleString("en");
  if (count === run.world.participants.length) return `All ${all} participants have`;
  return `${count.toLocaleString("en")} of ${all} participants ${count === 1 ? "has" : "have"}`;
}

/** Where a payment is at this moment, in one or two sentences. */
export function whereText(run: Run, moment: Moment, payment: PaymentNumber): string {
  const { waiting, confirmed } = whereIs(run, moment, payment);
  const inBlock = Array.from(confirmed.values()).flat().length;
  const sentences = inBlock > 0 ? [`${soManyHave(run, inBlock)} it in a block.`] : [];
  if (!hasPools(run)) return sentences.at(0) ?? "It is in nobody's chain.";
  if (waiting.length > 0) sentences.push(`It waits for a block in the ${waiting.length === 1 ? "mempool" : "mempools"} of ${counted(waiting.length, "participant")}.`);
  return sentences.length > 0 ? sentences.join(" ") : "It is in nobody's mempool and in nobody's chain.";
}
