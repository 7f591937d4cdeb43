// SPDX-License-Identifier: Apache-2.0
// In what two runs of one seed differ.
import { payerAndPayee, partsOf, totalOf } from "../chain/owners";
import { counted } from "../chain/texts";
import { shortAmount } from "../amounts";
import { fatesOf } from "../fates";
import type { Run } from "../moment";
import type { BlockNumber, ByParticipant, PaymentNumber, World } from "../protocol";

interface Row {
  what: string;
  plain: string;
  changed: string;
  difference?: { text: string; isGain: boolean };
}

const mostBalances = 4;
const mostPayments = 3;

/** The time of the first event that is not the same in both; null if there is none so far. */
export function firstDifference(plain: Run, changed: Run): number | null {
  const length = Math.min(plain.events.length, changed.events.length);
  for (let index = 0; index < length; index += 1) {
    const [one, other] = [plain.events[index], changed.events[index]];
    if (JSON.stringify(one) !== JSON.stringify(other)) return Math.min(one.at, other.at);
  }
  const next = (plain.events.length > length ? plain : changed).events.at(length);
  return next?.at ?? null;
}

/** Payments that were on somebody's best chain, and are undone in the end. The attacker's come first. */
function undonePayments(run: Run): PaymentNumber[] {
  const fates = fatesOf(run);
  const followed = new Set<BlockNumber>();
  for (const event of run.events) {
    if (event.kind !== "tip") continue;
    for (let block: BlockNumber | null = event.block; block !== null; block = run.blocks[block].previous) {
      if (followed.has(block)) break;
      followed.add(block);
    }
  }
  const kept = new Set<PaymentNumber>();
  run.blocks.forEach(({ payments }, block) => {
    if (fates[block] === "main") for (const payment of payments) kept.add(payment);
  });
  const undone = new Set<PaymentNumber>();
  for (const block of followed) {
    if (fates[block] !== "stale") continue;
    for (const payment of run.blocks[block].payments) if (!kept.has(payment)) undone.add(payment);
  }
  const isAttackers = (payment: PaymentNumber): boolean => {
    const payer = run.payments[payment].inputs[0]?.owner;
    return typeof payer === "number" && run.world.participants[payer].isAttacker;
  };
  return Array.from(undone).sort((one, other) => Number(isAttackers(other)) - Number(isAttackers(one)));
}

/** What differs at the end. Both runs must be over. */
export function rowsOf(plain: Run, changed: Run): Row[] {
  const [one, other] = [plain.result, changed.result];
  if (!one || !other) return [];
  const count = (what: string, before: number, after: number): Row => ({
    what,
    plain: before.toLocaleString("en"),
    changed: after.toLocaleString("en"),
  });
  return [
    ...balanceRows(changed.world, one.balances, other.balances),
    ...undonePayments(changed)
      .slice(0, mostPayments)
      .map((payment) => paymentRow(plain, changed, payment)),
    count("payments that were undone", undonePayments(plain).length, undonePayments(changed).length),
    count("stale blocks", one.blocks.stale, other.blocks.stale),
    count("refused blocks", refusedBlocks(plain), refusedBlocks(changed)),
    count("payments without a block", one.payments.pending, other.payments.pending),
    count("length of the main chain", one.height, other.height),
  ].filter((row) => row.plain !== row.changed);
}

const refusedBlocks = (run: Run): number => fatesOf(run).filter((fate) => fate === "refused").length;

function balanceRows(world: World, before: ByParticipant<number>, after: ByParticipant<number>): Row[] {
  return world.participants
    .map(({ name, isAttacker }, who) => ({ name, isAttacker, who, gain: after[who] - before[who] }))
    .filter(({ gain }) => gain !== 0)
    .sort(
      (one, other) => Number(other.isAttacker) - Number(one.isAttacker) || Math.abs(other.gain) - Math.abs(one.gain),
    )
    .slice(0, mostBalances)
    .map(({ name, isAttacker, who, gain }) => ({
      what: `${name}'s balance${isAttacker ? " (attacker)" : ""}`,
      plain: `${shortAmount(before[who])} BZT`,
      changed: `${shortAmount(after[who])} BZT`,
      difference: { text: `${gain > 0 ? "+" : ""}${shortAmount(gain)} BZT`, isGain: gain > 0 },
    }));
}

function paymentRow(plain: Run, changed: Run, number: PaymentNumber): Row {
  const payment = changed.payments[number];
  const { from, to } = payerAndPayee(changed.world, payment);
  const twin = plain.payments.findIndex(({ id }) => id === payment.id);
  return {
    what: `${from} pays ${to} ${shortAmount(totalOf(partsOf(payment).paid))} BZT`,
    plain: twin === -1 ? "not made" : fateOfPayment(plain, twin),
    changed: "confirmed, then undone",
  };
}

function fateOfPayment(run: Run, payment: PaymentNumber): string {
  const fates = fatesOf(run);
  const block = run.blocks.findIndex(({ payments }, number) => fates[number] === "main" && payments.includes(payment));
  if (block === -1) return "not confirmed";
  return counted((run.result?.height ?? 0) - run.blocks[block].height + 1, "confirmation");
}
