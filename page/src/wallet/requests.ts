// SPDX-License-Identifier: Apache-2.0
// What the page asks its worker, and what the worker tells it. The worker passes most requests on to the module (src/wasm/wallet.hpp).
import type { Condition, DeskOrder, DeskRoutes } from "#messages/desk";
import type { Failure } from "#messages/run";
import type { BlankCard, Club, Context, Entry, Link, Network, Payee, Receiving, Restoring, Routes, View, Words } from "#messages/wallet";

export const isPending = ({ state }: Entry): boolean => state === "not_sent" || state === "on_its_way";

/** As quantity_max. */
export const quantityMax = 20;

/** How many entries of the history are shown at first, and are added on request. */
export const entriesStep = 30;

/** A wallet of this browser. Its `slot` is "own", the id of a card, or "desk-" and a number. */
export interface StoredWallet {
  slot: string;
  madeAt: number;
}
export const isDeskSlot = (slot: string): boolean => slot.startsWith("desk-");

/** The owner has asked for a wallet. No link can say that. If it `isChosen`, links use it from now on. */
export interface Choice {
  slot: string;
  isChosen: boolean;
}

export type VoucherTerms = Pick<Payee, "amount" | "claimedName">;

/** The page's own address as a link. */
export interface Opened extends Omit<Link, "url" | "body" | "card">, Network {
  /** This page is to open the link's card, once it has the PIN. */
  needsPin: boolean;
  /** The wallet of this page, and the browser's others of the network. */
  slot: string;
  others: StoredWallet[];
  /** Links to pay use this wallet, or it is a desk. */
  isChosen: boolean;
  /** The further server that has told the network because the link's own is off; or empty. */
  standIn: string;
}

/** The request and the answer of each function of the module. */
export type ModuleRoutes = Routes & DeskRoutes;
export type ModuleName = keyof ModuleRoutes;
export type ModuleRequest<Each extends ModuleName> = ModuleRoutes[Each][0] & Partial<Context>;
export type ModuleAnswer<Each extends ModuleName> = ModuleRoutes[Each][1];

type Nothing = Record<string, never>;
type Password = Pick<Context, "password">;
/** A function of the module, for which the page gives these further members. */
type With<Each extends ModuleName, More> = [ModuleRoutes[Each][0] & More, ModuleAnswer<Each>];

export interface DeskRequests extends Pick<DeskRoutes, "readSheet" | "sealText" | "cashOut" | "report" | "journal"> {
  openDesk: [Password, null];
  lockDesk: [Nothing, null];
  /** The treasurer has touched the page, so an unlocked desk stays so. */
  touchDesk: [Nothing, null];
  /** The links of signs are right only `forPrint`. */
  desk: With<"desk", { forPrint: boolean }>;
  /** Says what an order will do, and does nothing. */
  deskStep: [Omit<DeskOrder, "isAgreed">, ModuleAnswer<"deskStep">];
  /** Carries an order out, until all of it is final. It refuses if there are now more `warnings` than the treasurer has read. */
  deskOrder: [Omit<DeskOrder, "isAgreed"> & Required<Pick<DeskOrder, "head">> & { warnings: number }, null];
  status: [Nothing, Condition[]];
}

type PassedOn =
  | "addServer" | "removeServer" | "acknowledgeServers" | "consider" | "accept" | "invite" | "otherCard" | "payee" | "checkLink"
  | "clubPayee" | "quote" | "withdraw" | "abandon" | "amount" | "payable" | "picture" | "statement";

/** What the page may ask its worker: the request and the answer of each. */
export interface Requests extends DeskRequests, Pick<Routes, PassedOn> {
  open: [{ link: string; choice: Choice | null }, Opened];
  /** Needs no wallet, and stores nothing. Each card costs a slow hash. */
  blankCards: [{ count: number }, BlankCard[]];
  /** Fails for a wrong PIN. It opens the card if this page `needsPin`; otherwise only the worker's memory keeps its secret. */
  unlockCard: [Routes["unlockCard"][0], null];
  /** Forgets the secrets that only the worker's memory has. */
  lockCards: [Nothing, null];
  /** Gives the choice that opens a card in the next page. It stores the wallet of a card that was unlocked here. */
  chooseCard: [{ link: string; isChosen: boolean }, Choice];
  /** Gives what the register says of the browser's other wallets of this club, by their slots. It leaves out desks, and asks the servers. */
  otherWallets: [Nothing, Record<string, Club | null>];
  create: [Password, Words];
  restore: [Pick<Restoring, "words" | "passphrase" | "gapLimit"> & Password, null];
  words: With<"words", Password>;
  confirmWords: [Nothing, null];
  unlock: With<"unlock", Password>;
  remove: [Nothing, null];
  acknowledgeFailures: [{ ids: string[] }, null];
  receive: [Omit<Receiving, "key"> & Pick<Context, "ownName">, ModuleAnswer<"receive">];
  pay: With<"pay", Password>;
  refund: With<"refund", Password>;
  /**
   * It fails with the warning of `checkLink`, unless the owner has seen that. A wallet that is in use takes nothing unless the voucher
   * `isMeant` for it, and gives the voucher's terms instead.
   */
  redeem: [Routes["redeem"][0], VoucherTerms | null];
  /** Whether the server says that the voucher of the opened link is used. It needs no wallet. */
  isVoucherUsed: [Nothing, boolean];
  /** An empty limit switches it off, and needs no password. */
  setLimit: [Pick<Context, "limit" | "password">, null];
  showEntries: [{ entries: number }, null];
  /** The page has become visible or hidden, or is online again. */
  wake: [{ isVisible: boolean }, null];
}
export type Name = keyof Requests;
export type RequestOf<Each extends Name> = Requests[Each][0];
export type AnswerOf<Each extends Name> = Requests[Each][1];

/** All that the page shows of a wallet. */
export type Standing =
  | { kind: "none" }
  | { kind: "damaged"; failure: Failure }
  | { kind: "stopped"; failure: Failure }
  | { kind: "open"; view: View; areWordsWritten: boolean; isCard: boolean; isDeskOpen: boolean; ownName: string; limit: string; storageFailure: Failure | null };

export interface ToWorker {
  number: number;
  name: Name;
  request: object;
}
export type FromWorker = { standing: Standing } | { isStalled: boolean } | { number: number; answer: unknown } | { number: number; failure: Failure };
