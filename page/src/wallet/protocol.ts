// SPDX-License-Identifier: Apache-2.0
// What the page, its worker and the module (src/wasm/wallet.hpp) send each other. Amounts are text in the network's unit, such as "2.50".
import type { Phrase } from "../language/phrase";
import type { Failure } from "../protocol";
import type { DeskRequests } from "./desk/protocol";

/** As PaymentState in src/wallet/books/payment_state.hpp. */
export type PaymentState = "not_sent" | "on_its_way" | "final" | "failed" | "abandoned";
export const isPending = ({ state }: Entry): boolean => state === "not_sent" || state === "on_its_way";

/** A payment in the history. */
export interface Entry {
  id: string;
  isOutgoing: boolean;
  isReward: boolean;
  /** It redeems a voucher. The stored note is then English. */
  isVoucher: boolean;
  /** It gives a sale back. Name and note are those of the purchase. */
  isRefund: boolean;
  state: PaymentState;
  /** Says why it has that state. */
  status: "confirmed" | "waiting" | "lost" | "abandoned";
  /** Only while a server answers. Also if it is on its way, and another server refuses it. */
  canAbandon: boolean;
  /** Its block has left the chain, and no server has it now. */
  isUndone: boolean;
  /** Its block is signed. */
  isFinal: boolean;
  /** Without the fee. */
  amount: string;
  /** Empty unless this wallet pays it. */
  fee: string;
  /** Of the payee; empty if the wallet pays only itself. */
  address: string;
  note: string;
  /** Under which the payee was paid. */
  name: string;
  /** What the club's register says it is. For dues, name and note are those of the charge and its run. */
  purpose: "" | "dues" | "topUp" | "cashOut" | "fromClub" | "takings" | "move";
  /** How often it has paid a sign's price. */
  quantity: number;
  /** Seconds since 1970. */
  time: number;
  confirmations: number;
  weighedConfirmations: number;
  height: number | null;
}

/** A payment to a standing code. Amount and note are those of this output. */
export interface Sale extends Entry {
  output: number;
  /** Empty if the payer chooses. */
  price: string;
  isShort: boolean;
  /** This phone or the register has standing codes, and the sale's is none of them, so the price proves nothing. */
  isForeign: boolean;
  /** The register had withdrawn its sign. */
  isOutdated: boolean;
  /** Null if none was tried. */
  refund: PaymentState | null;
  canRefund: boolean;
  /** It was made in the last minutes. */
  isFresh: boolean;
}

/** The final sales of a day, less their final refunds. */
export interface DayTotal {
  count: number;
  sum: string;
}

/** The sales of all standing codes. */
export interface Till {
  /** Newest first, by the order of the chain. */
  sales: Sale[];
  /** A day begins at this hour of this time zone. */
  hour: number;
  zone: string;
  today: DayTotal;
  yesterday: DayTotal;
  /** The wallet's money, less the sales of the last hour, which may need a refund; empty if nothing is left. */
  spare: string;
  /** By how much the newest sale's block differs from this phone's clock; 0 if that is little. */
  clockErrorMinutes: number;
}

/** A wallet that the register has replaced, or calls lost. Its amounts are empty if they are 0. */
export interface FormerCard {
  /** The address of the present card; empty while there is none. */
  successor: string;
  /** What the chain has on it, also while a move is pending. */
  holds: string;
  /** What one payment can move now. */
  movable: string;
}

/** What a club's register says of this wallet. */
export interface Club {
  /** `replaced` is a former wallet of a member or of the bar. */
  role: "" | "member" | "bar" | "replaced";
  /** Null unless it is replaced. */
  former: FormerCard | null;
  /** It may have replaced another wallet. */
  hasFormer: boolean;
  /** Until then, the rest may be old. */
  isRead: boolean;
  /** A later version has written what this page cannot read. */
  isOutdated: boolean;
  address: string;
  /** The bar's name, and the treasurer's address. */
  bar: string;
  treasurer: string;
  /** What its member still has to pay; null while the books are behind. */
  dues: { address: string; amount: string; note: string; run: string }[] | null;
}

export interface View {
  /** Of the network. */
  name: string;
  /** Of a club's own money; empty for BZT. */
  unit: string;
  state: "up_to_date" | "unsure" | "catching_up" | "scanning";
  /** The English text may have a technical reason that the phrase leaves out. */
  problems: { kind: string; text: string; phrase: Phrase }[];
  /** Heights. The wallet has checked the headers from `start` to `checked`, and has its payments up to `scanned`. */
  progress: { start: number; checked: number; scanned: number; target: number };
  /** The last two are empty if they are 0. */
  balance: { own: string; incoming: string; immature: string };
  servers: { url: string; isSynced: boolean }[];
  /** The signers' servers that the wallet has added, until the owner has acknowledged them. */
  newServers: string[];
  /** Others that a link or a server names. Nothing verifies them. */
  offeredServers: string[];
  /** How many payments, and how many single requests, were asked for. */
  entries: number;
  /** The newest payments. Those of others below 0.001 BZT do not count as such, and a tenth as many of them are listed. */
  history: Entry[];
  /** Its own lost payments, however old, until the owner has seen them. */
  failures: Entry[];
  hasOlder: boolean;
  /** How many of those small payments are left out between the listed ones. */
  unlistedCrumbs: number;
  /** The forced handover that the opened link names, until the owner decides. */
  handover: { signers: string[]; undone: Entry[] } | null;
  /** The file that proves a conflict of the signers, in hexadecimal; empty without one. */
  proof: string;
  /** All standing ones and the newest others, newest first. */
  requests: PaymentRequest[];
  hasOlderRequests: boolean;
  till: Till;
  /** Null on a network of BZT. */
  club: Club | null;
  /** The next request needs the password. */
  needsKeys: boolean;
}

/** What a link asks for, or what the payer has typed. What is missing is empty. */
export interface Payee {
  address: string;
  amount: string;
  note: string;
  kind: "" | "once" | "standing" | "card";
  /** The payee's name as the link states it. Nothing verifies it. */
  claimedName: string;
  /** The signers that the link names. Nothing verifies it, so it is never shown. */
  epoch: string;
}

export interface PaymentRequest extends Payee {
  /** The link from its # on. */
  fragment: string;
  /** Seconds since 1970. */
  time: number;
  state: "open" | "paid_in_part" | "paid" | "paid_more_than_once" | "withdrawn";
  /** With and without a confirmation; empty if they are 0. */
  received: string;
  waiting: string;
  /** The ids of its payments that the history lists. */
  payments: string[];
}

/** An order is paid once for its key. Without `mayRepeat`, any equal payment counts as its payment. */
export type Order = Payee & { key: string; mayRepeat: boolean; quantity?: number };

/** As quantity_max. */
export const quantityMax = 20;

/** A payee for whom the register vouches. A sign with a price costs that times the order's quantity, whatever its link says. */
export interface ClubPayee {
  kind: "sign" | "dues" | "cashOut";
  /** Empty for the club itself. */
  bar: string;
  note: string;
  run: string;
  price: string;
  /** The dues are charged to another member than this wallet's. */
  isForOther: boolean;
}

export interface BlankCard {
  secretLink: string;
  /** Without it, the secret link opens nothing. */
  pin: string;
  publicLink: string;
  address: string;
  words: string;
}

/** What a card is to the open wallet. A `replacement` is the present wallet of the same member, or of the same bar. A `locked` card first needs its PIN. */
export type OtherCard = "locked" | "same" | "bar" | "replacement" | "other";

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

/** What the wallet knows of a payee. */
export interface Acquaintance {
  wasPaid: boolean;
  /** Under which the payee was paid: the claimed name if it is one of them, or the first. */
  name: string;
  /** The wallet has paid the claimed name, but never to this payee. */
  isNameTaken: boolean;
}

export interface Quote {
  payee: Acquaintance;
  needsPassword: boolean;
  amount: string;
  fee: string;
  total: string;
  feeRate: number;
  isOwn: boolean;
  /** The last payment of this amount to this address. */
  earlier: Entry | null;
}

export interface Paid {
  paid: Entry;
  /** What has made it: this call, an earlier one for this order, or another order. */
  by: "call" | "order" | "other";
}

export interface Words {
  words: string;
  hasPassphrase: boolean;
}

export type VoucherTerms = Pick<Payee, "amount" | "claimedName">;

/** The page's own address as a link. */
export interface Opened extends Payee {
  isVoucher: boolean;
  /** Names the card whose secret the link has, without revealing that; or empty. */
  cardId: string;
  /** This page is to open that card, once it has the PIN. */
  needsPin: boolean;
  /** The wallet of this page, and the browser's others of the network. */
  slot: string;
  others: StoredWallet[];
  /** Links to pay use this wallet, or it is a desk. */
  isChosen: boolean;
  server: string;
  furtherServers: string[];
  /** The further server that has told the network because the link's own is off; or empty. */
  standIn: string;
  /** The fingerprint of the network, its name, and its unit as in a view. */
  network: string;
  name: string;
  unit: string;
}

type Nothing = Record<string, never>;

/** What the page may ask its worker: the request and the answer of each. */
export interface Requests extends DeskRequests {
  open: [{ link: string; choice: Choice | null }, Opened];
  /** Needs no wallet, and stores nothing. Each card costs a slow hash. */
  blankCards: [{ count: number }, BlankCard[]];
  /** Fails for a wrong PIN. It opens the card if this page `needsPin`; otherwise only the worker's memory keeps its secret. */
  unlockCard: [{ link: string; pin: string }, null];
  /** Forgets the secrets that only the worker's memory has. */
  lockCards: [Nothing, null];
  /** Gives the choice that opens a card in the next page. It stores the wallet of a card that was unlocked here. */
  chooseCard: [{ link: string; isChosen: boolean }, Choice];
  otherCard: [{ link: string }, OtherCard];
  /** Gives what the register says of the browser's other wallets of this club, by their slots. It leaves out desks, and asks the servers. */
  otherWallets: [Nothing, Record<string, Club | null>];
  create: [{ password: string }, Words];
  restore: [{ words: string; passphrase: string; gapLimit: number; password: string }, null];
  words: [{ password: string }, Words];
  confirmWords: [Nothing, null];
  unlock: [{ password: string }, null];
  remove: [Nothing, null];
  addServer: [{ link: string }, null];
  removeServer: [{ url: string }, null];
  acknowledgeServers: [Nothing, null];
  acknowledgeFailures: [{ ids: string[] }, null];
  consider: [{ link: string }, null];
  /** With the number of undone payments that the owner has seen. */
  accept: [{ undone: number }, null];
  invite: [{ server: string }, string];
  receive: [{ amount: string; note: string; isStanding: boolean; ownName: string }, PaymentRequest];
  payee: [{ text: string }, Payee];
  /** Gives a warning if the link is from signers that the wallet does not follow. */
  checkLink: [{ link: string }, Failure | null];
  /** It fails for a sign or dues that are withdrawn. */
  clubPayee: [Order, ClubPayee | null];
  quote: [Order, Quote | Paid];
  pay: [Order & { fee: string; total: string; feeRate: number; password: string }, Paid];
  /** It pays nothing if it needs the password. A repeat pays nothing either. */
  refund: [{ id: string; output: number; password: string }, { needsPassword: boolean }];
  withdraw: [{ address: string }, null];
  abandon: [{ id: string }, null];
  /** Gives the one or two amounts that a text may mean. */
  amount: [{ text: string }, string[]];
  payable: [Nothing, string];
  /** Gives SVG. */
  picture: [{ address: string }, string];
  /** Gives CSV. */
  statement: [Nothing, string];
  /**
   * It fails with the warning of `checkLink`, unless the owner has seen that. A wallet that is in use takes nothing unless the voucher
   * `isMeant` for it, and gives the voucher's terms instead.
   */
  redeem: [{ link: string; isWarned: boolean; isMeant: boolean }, VoucherTerms | null];
  /** Whether the server says that the voucher of the opened link is used. It needs no wallet. */
  isVoucherUsed: [Nothing, boolean];
  /** An empty limit switches it off, and needs no password. */
  setLimit: [{ limit: string; password: string }, null];
  showEntries: [{ entries: number }, null];
  /** The page has become visible or hidden, or is online again. */
  wake: [{ isVisible: boolean }, null];
  /** The treasurer has touched the page, so an unlocked desk stays so. */
  touchDesk: [Nothing, null];
}
export type Name = keyof Requests;
export type RequestOf<Each extends Name> = Requests[Each][0];
export type AnswerOf<Each extends Name> = Requests[Each][1];

/** A request to a server. */
export interface Outgoing {
  number: number;
  url: string;
  /** In hexadecimal. */
  body: string;
  /** The server may hold it until there is news. */
  isWaiting: boolean;
}

export interface Turn {
  requests: Outgoing[];
  isChanged: boolean;
  areBooksChanged: boolean;
  /** The time zone of the club's days; empty if it has none. */
  zone: string;
  /** Each server has told all that it knows, or has failed. */
  isSettled: boolean;
  /** Milliseconds since 1970. */
  nextAt: number | null;
}

/** A link, and the request with which a wallet asks its server for the network. */
export interface Link extends Payee {
  isVoucher: boolean;
  /** The secret of a card without a PIN, and the id of any card; or empty. */
  card: string;
  cardId: string;
  server: string;
  furtherServers: string[];
  network: string;
  url: string;
  body: string;
}

/** The worker answers these requests itself, and passes the others on to the module. */
type OfWorker = "open" | "confirmWords" | "remove" | "showEntries" | "redeem" | "isVoucherUsed" | "setLimit" | "blankCards" | "unlockCard" | "lockCards" | "chooseCard" | "otherWallets" | "acknowledgeFailures" | "touchDesk" | "openDesk" | "lockDesk" | "deskOrder" | "status";

/** The module's answer to each request. test/wallet/protocol.test.ts compares real answers with these types. */
export type ModuleAnswers = { [Each in Exclude<Name, OfWorker>]: AnswerOf<Each> } & {
  link: Link;
  network: Pick<Opened, "network" | "name" | "unit">;
  turn: Turn;
  failed: null;
  /** The card's secret. */
  unlockCard: string;
  card: null;
  blankCard: BlankCard;
  challenge: string;
  seed: string;
  redeem: Pick<Outgoing, "url" | "body">[];
  redeemed: null;
  /** The next request for the server; empty once `isUsed` is the answer. */
  voucher: { body: string; isUsed: boolean };
  view: View;
  club: Club | null;
};
export type ModuleName = keyof ModuleAnswers;

/** How many entries of the history are shown at first, and are added on request. */
export const entriesStep = 30;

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
