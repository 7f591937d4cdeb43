// SPDX-License-Identifier: Apache-2.0
// What the treasurer's desk asks its worker (src/wasm/wallet_desk.cpp and wallet_desk_view.cpp). An amount that may be missing is empty if it is 0.
import type { Phrase } from "../../language/phrase";

export interface Member {
  id: string;
  name: string;
  /** Empty while she has no wallet. */
  address: string;
  /** If not, the address has only used her voucher. */
  isConfirmed: boolean;
  hasLeft: boolean;
  balance: string;
  /** On her former cards. */
  stranded: string;
  owes: string;
  credit: string;
  debts: { run: string; amount: string }[];
}

/** Who has paid or was paid. `member` is an id, or empty. */
export interface Party {
  party: "member" | "oldCard" | "bar" | "treasurer" | "unknown";
  member: string;
}

/** A confirmed payment of a treasurer, or to one. */
export interface DeskPayment extends Party {
  id: string;
  output: number;
  time: number;
  purpose: "topUp" | "expense" | "voucher" | "refund" | "dues" | "cashOut" | "income";
  note: string;
  amount: string;
  isOutgoing: boolean;
  canRefund: boolean;
}

export interface Desk {
  /** An `unregistered` treasurer has members that only her terminal knows. An `unfit` wallet is a member's or the bar's. */
  role: "treasurer" | "unregistered" | "former" | "successor" | "unfit";
  /** With which a treasurer hands over to this wallet. */
  code: string;
  /** What members have, what the cash box should hold, and what former treasurers have. */
  owed: string;
  cashBox: string;
  formerHave: string;
  members: Member[];
  /** The runs of dues, newest first, with their numbers of members. */
  runs: { name: string; amount: string; charged: number; unpaid: number }[];
  bar: { name: string; address: string; balance: string } | null;
  signs: { note: string; price: string; link: string }[];
  payments: DeskPayment[];
}

/** As DeskOrder in src/club/desk.hpp. `code` is a card's public code or a successor's; `id` and `output` name a sale. */
export interface DeskOrder {
  kind: "add" | "replace" | "confirm" | "lose" | "rename" | "leave" | "topUp" | "expense" | "refund" | "cash" | "charge" | "withdraw" | "bar" | "price" | "handOver";
  key: string;
  members?: string[];
  text?: string;
  /** In place of a `text` that may have a name, because the browser's history keeps the order. */
  sealedText?: string;
  amount?: string;
  isOut?: boolean;
  code?: string;
  id?: string;
  output?: number;
}

export interface DeskStep {
  isDone: boolean;
  /** It pays the order's money, so no step may follow it. */
  isLast: boolean;
  says: Phrase[];
  warnings: Phrase[];
  /** Of the card or the successor; or empty. */
  address: string;
  /** The register that the sentences are about. */
  head: string;
}

export interface CashOut {
  link: string;
  payments: (Party & { id: string; output: number; time: number; amount: string })[];
}

export interface Report {
  /** A title has no key. */
  lines: { label: Phrase; mark: string; key: string; amount: string }[];
  cash: { time: number; amount: string; note: string }[];
}

export interface Condition {
  name: string;
  problem: boolean;
  /** English, for the person who runs the club's machine. */
  advice: string;
}

export interface DeskRequests {
  openDesk: [{ password: string }, null];
  lockDesk: [Record<string, never>, null];
  /** With a `member`, it lists only her payments. The links of signs are right only `forPrint`. */
  desk: [{ entries: number; member: string; forPrint: boolean }, Desk];
  sealText: [{ text: string }, string];
  /** Says what an order will do, and does nothing. */
  deskStep: [DeskOrder, DeskStep];
  /** Carries an order out, until all of it is final. It refuses if there are now more `warnings` than the treasurer has read. */
  deskOrder: [DeskOrder & { head: string; warnings: number }, null];
  cashOut: [{ amount: string; key: string }, CashOut];
  /** In seconds since 1970. */
  report: [{ since?: number; until?: number }, Report];
  status: [Record<string, never>, Condition[]];
}
