// SPDX-License-Identifier: Apache-2.0
// What the treasurer's desk asks its worker (src/wasm/wallet_desk.cpp and wallet_desk_view.cpp). An amount that may be missing is empty if it is 0.
import type { Phrase } from "../../language/phrase";
import type { Failure } from "../../protocol";

export interface Member {
  id: string;
  name: string;
  /** Empty while she has no wallet. */
  address: string;
  /** If not, the address has only used her voucher. */
  isConfirmed: boolean;
  hasLeft: boolean;
  /** She has left, and has and owes nothing. */
  isSettled: boolean;
  balance: string;
  /** On her former cards. */
  stranded: string;
  owes: string;
  credit: string;
  /** Of her next dues; empty if she has none yet. */
  rate: string;
  /** One that a booking has made has its `text` in place of a `run`. */
  debts: { title: string; run: string; text: string; amount: string; request: string }[];
}

/** A row of the journal. Its party is the other wallet, or the member whose dues it concerns. */
export interface DeskRow {
  party: "member" | "oldCard" | "bar" | "treasurer" | "unknown" | "none";
  /** An id, or empty. */
  member: string;
  id: string;
  output: number;
  time: number;
  /** For which a booking counts, since 1970; 0 for that of its `time`. */
  day: number;
  /** The order that takes its booking back. */
  cancellation: Omit<DeskOrder, "key"> | null;
  kind: Phrase;
  note: string;
  amount: string;
  canRefund: boolean;
  /** Its payer has asked for cash, and the books have none for it. */
  awaitsCash: boolean;
}

export interface Desk {
  /** An `unregistered` treasurer has members that only her terminal knows. An `unfit` wallet is a member's or the bar's. */
  role: "treasurer" | "unregistered" | "former" | "successor" | "unfit";
  /** With which a treasurer hands over to this wallet. */
  code: string;
  /** What members have, what the cash box and the bank account should hold, and what former treasurers have. */
  owed: string;
  cashBox: string;
  bank: string;
  formerHave: string;
  members: Member[];
  /** The runs of dues, newest first. */
  runs: { name: string; sum: string; charged: number; debtors: { member: string; amount: string }[] }[];
  /** The addresses that members or the bar have or have had. */
  usedCards: string[];
  bar: { name: string; address: string; balance: string } | null;
  signs: { note: string; price: string; link: string }[];
  /** The club is older than time zones, and has not chosen one. */
  needsZone: boolean;
  /** The recent payments that await cash, and the recent rows of undone blocks. */
  awaiting: DeskRow[];
  undone: DeskRow[];
  /** Newest first. A row that changes neither the member's card nor the treasurers' money has no sign. */
  rows: (DeskRow & { sign: string })[];
}

/** As ClubOrder in src/club/orders/order.hpp. `code` is a card's public code or a successor's; `id` and `output` name a sale. */
export interface DeskOrder {
  kind: "add" | "replace" | "confirm" | "lose" | "rename" | "leave" | "topUp" | "expense" | "refund" | "cashOut" | "book" | "tickOff" | "cancel" | "moveIn" | "charge" | "withdraw" | "bar" | "price" | "handOver" | "zone";
  key: string;
  members?: string[];
  text?: string;
  /** In place of a `text` that may have a name, because the browser's history keeps the order. */
  sealedText?: string;
  amount?: string;
  /** In the order of `members`, as they were typed. */
  rates?: string[];
  keepsRates?: boolean;
  /** The name of a kind of row (src/club/journal.hpp). */
  booking?: string;
  isReversal?: boolean;
  day?: number;
  cancelled?: string;
  request?: string;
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

export type SheetColumn = "" | "unused" | "name" | "firstName" | "balance" | "debt" | "rate";

/** Pasted cells, and what the treasurer has said about them. With a card for each member, it is the text of an order `moveIn`. */
export interface Sheet {
  text: string;
  columns?: SheetColumn[];
  headingRows?: number;
  cards?: string[];
}

export interface SheetPreview {
  /** One who `isOpened` has her balance of an earlier sheet here. */
  people: { name: string; credit: string; debt: string; rate: string; needsCard: boolean; isLeftOut: boolean; isOpened: boolean }[];
  credits: string;
  debts: string;
  /** The cells of a last row that is taken for a total. */
  total: string;
  warnings: Phrase[];
}

/** It has a preview, or else a problem, with the first cell of its row. A column that is not clear has an empty name. */
export interface SheetReading {
  columns: SheetColumn[];
  /** The first cells of each column. */
  samples: string[][];
  headingRows: number;
  preview?: SheetPreview;
  problem?: Failure;
  row?: string;
}

export interface CashOut {
  link: string;
  /** Unless a payment `isHers`, the member gets no cash for it. */
  payments: (DeskRow & { isHers: boolean })[];
}

export interface Report {
  zone: string;
  /** A title has no amount. A row of the journal has its day and note, and a backdated one the day when it was entered. */
  lines: { label: Phrase; mark: string; amount: string; day?: string; entered?: string; note?: string }[];
}

/** In seconds since the club's clocks showed 1970. */
export interface Period {
  since?: number;
  until?: number;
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
  /** With a `member`, it lists only her rows. The links of signs are right only `forPrint`. */
  desk: [{ entries: number; member: string; forPrint: boolean }, Desk];
  readSheet: [Sheet, SheetReading];
  sealText: [{ text: string }, string];
  /** Says what an order will do, and does nothing. */
  deskStep: [DeskOrder, DeskStep];
  /** Carries an order out, until all of it is final. It refuses if there are now more `warnings` than the treasurer has read. */
  deskOrder: [DeskOrder & { head: string; warnings: number }, null];
  cashOut: [{ member: string; amount: string; key: string }, CashOut];
  report: [Period, Report];
  /** Gives the text of a file. */
  journal: [Period & { isForHledger: boolean }, string];
  status: [Record<string, never>, Condition[]];
}
