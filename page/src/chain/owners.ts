// SPDX-License-Identifier: Apache-2.0
// Who pays whom: names of owners, the parts of a payment, and what an owner has gained and spent.
import type { BlockNumber, Coin, Owner, Payment, PaymentNumber, World } from "#messages/run";
import { amountText, chainTo, type Run } from "../moment";

export function ownerName(world: World, owner: Owner): string {
  return typeof owner === "number" ? world.participants[owner].name : shortened(owner);
}

/** "0004ab12…9be0": enough to recognise a hash or an address. */
export function shortened(text: string): string {
  return text.length <= 16 ? text : `${text.slice(0, 8)}…${text.slice(-4)}`;
}

/** Formats a text for display: each hexadecimal string of 32 digits or more is shortened. */
export function withShortHashes(text: string): string {
  return text.replace(/[0-9a-f]{32,}/g, shortened);
}

/** "Alice, Bob and Carol". */
export function listed(names: string[]): string {
  return names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names[names.length - 1]}`;
}

interface Parts {
  payer: Owner | null;
  /** What goes to others; everything, if the payer pays only itself. */
  paid: Coin[];
  /** What comes back to the payer. */
  change: number;
}

export function partsOf(payment: Payment): Parts {
  const payer = payment.inputs.length > 0 ? payment.inputs[0].owner : null;
  const toOthers = payment.outputs.filter((coin) => coin.owner !== payer);
  if (toOthers.length === 0) return { payer, paid: payment.outputs, change: 0 };
  const back = payment.outputs.filter((coin) => coin.owner === payer);
  return { payer, paid: toOthers, change: totalOf(back) };
}

export function totalOf(coins: Coin[]): number {
  return coins.reduce((sum, coin) => sum + coin.amount, 0);
}

/** "Alice" pays "Bob", or "itself". */
export function payerAndPayee(world: World, payment: Payment): { from: string; to: string } {
  const { payer, paid } = partsOf(payment);
  if (paid.length > 0 && paid.every((coin) => coin.owner === payer))
    return { from: ownerName(world, paid[0].owner), to: "itself" };
  const payees = Array.from(new Set(paid.map((coin) => coin.owner)));
  const to = payees.length > 3 ? `${payees.length} owners` : listed(payees.map((owner) => ownerName(world, owner)));
  return { from: payer === null ? "an unknown payer" : ownerName(world, payer), to };
}

/** "Alice pays Bob 1.50 BZT". */
export function paymentText(run: Run, number: PaymentNumber): string {
  const { from, to } = payerAndPayee(run.world, run.payments[number]);
  return `${from} pays ${to} ${amountText(totalOf(partsOf(run.payments[number]).paid))} BZT`;
}

/** One line in the history of an owner. */
export interface Entry {
  block: BlockNumber;
  /** Undefined for what the block itself creates: a reward, or the first coins. */
  payment?: PaymentNumber;
  amount: number;
  balance: number;
}

/** What an owner has gained and spent on the chain that ends with `tip`, the first entry first. */
export function historyOf(run: Run, tip: BlockNumber, owner: Owner): Entry[] {
  const entries: Entry[] = [];
  let balance = 0;
  const add = (block: BlockNumber, amount: number, payment?: PaymentNumber): void => {
    balance += amount;
    entries.push({ block, payment, amount, balance });
  };
  const share = (coins: Coin[]): number => totalOf(coins.filter((coin) => coin.owner === owner));
  for (const number of chainTo(run.blocks, tip)) {
    const block = run.blocks[number];
    const created = share(block.created);
    if (created > 0) add(number, created);
    for (const payment of block.payments) {
      const { inputs, outputs } = run.payments[payment];
      const spent = share(inputs);
      const gained = share(outputs);
      if (spent > 0 || gained > 0) add(number, gained - spent, payment);
    }
  }
  return entries;
}
