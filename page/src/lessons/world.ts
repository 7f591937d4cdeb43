// SPDX-License-Identifier: Apache-2.0
// The ten participants of the lessons, and a run in which nothing happens but what the student does.
import type { Action, Choice, Owner, ParticipantNumber, PaymentNumber } from "#messages/run";
import { partsOf } from "../chain/owners";
import { t } from "../language/language";
import { amountText, type Run } from "../moment";
import { participantNumber } from "../numbers";

export const everybody = Array.from({ length: 10 }, (_, who) => participantNumber(who));
/** The student has the place of Judy. */
export const [alice, bob, carol, dave, erin, frank, grace, heidi, ivan, you] = everybody;
export const others = everybody.filter((who) => who !== you);

const names = ["Alice", "Bob", "Carol", "Dave", "Erin", "Frank", "Grace", "Heidi", "Ivan", t("You")];
export const nameOf = (who: Owner | null): string => (typeof who === "number" ? names[who] : t("Somebody"));

/** The one of these participants whose number the answer is, or else `otherwise`. */
export const personIn = (answer: string | undefined, among: ParticipantNumber[], otherwise: ParticipantNumber): ParticipantNumber =>
  among.find((who) => `${who}` === answer) ?? otherwise;

export const bezants = (count: number): number => count * 100_000_000;

/** When the action of this number begins, in seconds. A lone miner needs longer than one slot once in 400,000 times. */
export const slot = (number: number): number => 2 + 100 * number;

/**
 * The classroom without its own payments. Its participants begin to mine only after the last action's slot. By default one hash
 * in 16 gives a block, so a student can find one by hand. Such a hash begins with the digit 0.
 */
export function quietClassroom(actions: Action[], hashesPerBlock = 16, hashRate = 20, seed = 1): Choice {
  const end = Math.max(...actions.map(({ at }) => at)) + slot(1);
  const settings = [`seed=${seed}`, `network.hashes_per_block=${hashesPerBlock}`, `mining.hash_rate=${hashRate}`, "workload.rounds=1", "workload.payments_per_round=0"];
  return { scenario: "classroom", settings: [...settings, `workload.spread_time=${end}s`], actions };
}

/** From the beginning of a slot to its last event. */
export function spanOf(run: Run, number: number): [number, number] {
  return [slot(number), Math.max(slot(number), run.events.findLast(({ at }) => at < slot(number + 1))?.at ?? 0)];
}

/** The moment just before a slot, as a span. */
export const before = (number: number): [number, number] => [slot(number) - 1, slot(number) - 1];

export interface Line {
  payer: Owner | null;
  payee: Owner;
  amount: string;
}

/** A payment as a line of the ledger. */
export function lineOf(run: Run, payment: PaymentNumber): Line {
  const { payer, paid } = partsOf(run.payments[payment]);
  return { payer, payee: paid[0].owner, amount: amountText(paid[0].amount) };
}

/** Returns a value that is there whatever the student chooses. Its absence is a bug, which a boundary shows. */
export function present<Value>(value: Value | undefined | null, what: string): Value {
  if (value === undefined || value === null) throw new Error(`the step has no ${what}`);
  return value;
}
