// SPDX-License-Identifier: Apache-2.0
// The screens of the desk, as the browser's history keeps them.
import type { DeskOrder } from "#messages/desk";
import type { Phrase } from "#messages/run";

export type FormKind = "add" | "replace" | "rename" | "topUp" | "cashOut" | "expense" | "book" | "charge" | "bar" | "price" | "handOver" | "zone";

export type DeskScreen =
  | { name: "dues" | "bar" | "signs" | "report" | "payments" | "moveIn" }
  | { name: "member"; member: string }
  | { name: "scanned"; address: string }
  /** `draft` is the key of the order that the form has led to. */
  | { name: "form"; kind: FormKind; member?: string; code?: string; text?: string; draft?: string }
  | { name: "cashOut"; member: string; amount: string; key: string }
  /** An order that is `done` is never offered again. One that `isSent` was agreed to, perhaps before a reload. */
  | { name: "order"; order: DeskOrder; isSent?: boolean; done?: Phrase[] };
