// SPDX-License-Identifier: Apache-2.0
// Who has tried which cheat, and what has stopped it: a rule that a phone has checked, or a block.
import type { BlockNumber, Event, ParticipantNumber, PaymentNumber } from "#messages/run";
import { cached } from "../../../cached";
import type { EventOf, Run } from "../../../moment";
import { commonChain, followersOf, presentIn, type Scene } from "./chains";

export interface Attempt {
  who: ParticipantNumber;
  cheat: EventOf<"cheat">["cheat"];
  /** The rule that the first refusal has named; null while there is none, and for a double spend. */
  rule: string | null;
  refusers: ParticipantNumber[];
  /** The payments of a double spend. Each is valid by itself, so a phone that refuses one has stopped nothing. */
  rivals: PaymentNumber[];
}

/** The block or payment that an event refuses, as a key, and the rule. */
function refusalIn(event: Event): { who: ParticipantNumber; key: string; rule: string } | null {
  if (event.kind === "blockRefused") return { who: event.who, key: `block ${event.block}`, rule: event.rule };
  if (event.kind === "paymentRefused") return { who: event.who, key: `payment ${event.payment}`, rule: event.rule };
  return null;
}

/** A class that commit 28a4b0d saved names only the second payment. The first is then known from a phone that has seen both. */
function rivalsOf(run: Run, { cheat, payment, rival }: EventOf<"cheat">): PaymentNumber[] {
  if (cheat !== "twice" || payment === undefined) return [];
  if (rival !== undefined) return [rival, payment];
  const pairs = run.events.flatMap((event) => (event.kind === "doubleSpend" ? [[event.payment, event.refused]] : []));
  return pairs.find((pair) => pair.includes(payment)) ?? [payment];
}

/** All cheats, the oldest first. Two cheats can be the same block. A refusal then counts for the newest, and for those without one. */
export const attemptsOf = cached((run: Run): Attempt[] => {
  const attempts: Attempt[] = [];
  const byKey = new Map<string, Attempt[]>();
  for (const event of run.events) {
    if (event.kind === "cheat") {
      const key = event.block === undefined ? `payment ${event.payment}` : `block ${event.block}`;
      const attempt: Attempt = { who: event.who, cheat: event.cheat, rule: null, refusers: [], rivals: rivalsOf(run, event) };
      attempts.push(attempt);
      if (event.cheat !== "twice") byKey.set(key, [...(byKey.get(key) ?? []).filter(({ rule }) => rule === null), attempt]);
    }
    const refusal = refusalIn(event);
    if (!refusal) continue;
    for (const attempt of byKey.get(refusal.key) ?? []) {
      attempt.rule ??= refusal.rule;
      if (refusal.who !== attempt.who && !attempt.refusers.includes(refusal.who)) attempt.refusers.push(refusal.who);
    }
  }
  return attempts;
});

/** Those who are here and have a payment in their mempools or chains. */
export interface Camp {
  payment: PaymentNumber;
  students: ParticipantNumber[];
}

/** "decided": the common chain has one payment in `block`, and nobody here has the other. "gone": nobody here has either. */
export type Contest = { camps: Camp[] } & ({ stage: "open" | "gone" } | { stage: "decided"; block: BlockNumber });

/** Gives a function that tells how a double spend stands. */
export function contestsIn(scene: Scene): (attempt: Attempt) => Contest {
  const { run, moment } = scene;
  const chain = commonChain(scene);
  const campOf = (payment: PaymentNumber): Camp => {
    const confirmers = new Set(run.blocks.flatMap(({ payments }, block) => (payments.includes(payment) ? followersOf(scene, block) : [])));
    return { payment, students: presentIn(moment).filter((who) => confirmers.has(who) || moment.pools[who].has(payment)) };
  };
  return ({ rivals }) => {
    const camps = rivals.map(campOf);
    const held = camps.filter(({ students }) => students.length > 0);
    const block = chain.find((each) => rivals.some((payment) => run.blocks[each].payments.includes(payment)));
    if (block !== undefined && held.every(({ payment }) => run.blocks[block].payments.includes(payment))) return { camps, stage: "decided", block };
    return { camps, stage: held.length > 0 ? "open" : "gone" };
  };
}
