// SPDX-License-Identifier: Apache-2.0
// What the program and the page send each other. src/web/ in C++ is the other side. Times are in seconds since the start
// of the run, and amounts in the smallest unit (100,000,000 of them are 1 BZT). Participants, blocks and payments are
// named by their number: their index in `World.participants`, `Part.blocks` and `Part.payments`.
import type { Phrase } from "./language/phrase";
import type { AttackRow } from "./attack_row";

/** Only the compiler sees this member. It keeps the three kinds of numbers apart; numbers.ts makes them. */
declare const kind: unique symbol;
export type ParticipantNumber = number & { readonly [kind]: "participant" };
export type BlockNumber = number & { readonly [kind]: "block" };
export type PaymentNumber = number & { readonly [kind]: "payment" };

/** An array whose indices are one kind of number. It has the methods of arrays that the page uses. */
export type Numbered<Key extends number, Value> = Record<Key, Value> & Methods<Key, Value>;
export type ByParticipant<Value> = Numbered<ParticipantNumber, Value>;
export type ByBlock<Value> = Numbered<BlockNumber, Value>;
export type ByPayment<Value> = Numbered<PaymentNumber, Value>;

interface Methods<Key extends number, Value> extends Iterable<Value> {
  readonly length: number;
  keys(): Iterable<Key>;
  forEach(visit: (value: Value, key: Key) => void): void;
  map<Other>(make: (value: Value, key: Key) => Other): Numbered<Key, Other>;
  flatMap<Other>(make: (value: Value, key: Key) => Other[]): Other[];
  filter(fits: (value: Value, key: Key) => boolean): Value[];
  every(fits: (value: Value, key: Key) => boolean): boolean;
  find(fits: (value: Value, key: Key) => boolean): Value | undefined;
  findIndex(fits: (value: Value, key: Key) => boolean): Key | -1;
  includes(value: Value): boolean;
  join(): string;
  slice(): Numbered<Key, Value>;
  concat(more: Value[]): Numbered<Key, Value>;
}

export type Link = [ParticipantNumber, ParticipantNumber];

/** Everything that decides a run: the same choice gives the same run, event for event. */
export interface Choice {
  /** Name of a built-in scenario, of one of `files`, or of the file that the program was started with. */
  scenario: string;
  /** "KEY=VALUE", as for `--set`. Applied in order. */
  settings: string[];
  /** What users and the world do at chosen moments, in addition to the scenario. */
  actions: Action[];
  /** The visitor's files: at most 8, with 8,000,000 bytes together. They are read before any other file of their name. */
  files?: SentFile[];
  /**
   * Makes the run the control of an attacked one, whose chain reached this height: the same hash rates, links and workload,
   * an honest attacker, and a chain that is at least as long.
   */
  control?: number;
  /** Makes the run a sweep over the seeds from 1 to this one, at most 1,000. GET api/run?run=R then gives a Sweep. */
  seeds?: number;
}

export interface SentFile {
  /** Without a folder. */
  name: string;
  base64: string;
}

export type Action =
  | { kind: "pay"; at: number; participant: ParticipantNumber; payee: ParticipantNumber; amount: number }
  /** The participant signs a payment of the owner's largest coin, and gives it only to the payee. */
  | { kind: "hand"; at: number; participant: ParticipantNumber; payee: ParticipantNumber; amount: number; owner: ParticipantNumber }
  /** The participant mines until it has found a block. */
  | { kind: "mine"; at: number; participant: ParticipantNumber }
  /** A fault with a duration ends by itself, unless a repair comes first. */
  | { kind: "crash"; at: number; participant: ParticipantNumber; duration?: number }
  | { kind: "disconnect"; at: number; participant: ParticipantNumber; neighbour: ParticipantNumber; duration?: number }
  /** Cuts these participants off from the others. */
  | { kind: "partition"; at: number; participants: ParticipantNumber[]; duration?: number }
  | { kind: "restart"; at: number; participant: ParticipantNumber }
  | { kind: "reconnect"; at: number; participant: ParticipantNumber; neighbour: ParticipantNumber }
  /** The first ends all partitions, and the second all cuts of links, too. */
  | { kind: "heal" | "reconnect_all"; at: number };

/** The orders that a simulated participant would carry out now. */
export interface PossibleOrders {
  /** The largest payment. The fee comes on top. */
  payable: number;
  /** Says how much it can pay, and why no more. */
  limit: string;
  canMine: boolean;
  /** Its first twelve links. One whose obstacle is empty can be cut. */
  links: { neighbour: ParticipantNumber; obstacle: string; canBeMended: boolean }[];
}

export interface Named {
  name: string;
  meaning: string;
}

/** GET api/start */
export interface Start {
  /** "simulation": runs can be repeated and changed. "nodes": real nodes, which run as the clock does. */
  kind: "simulation" | "nodes";
  version: string;
  choice: Choice;
  scenarios: Named[];
  attacks: AttackRow[];
}

/** GET api/settings?run=R */
export interface Settings {
  /** All keys, such as "mining.hash_rate". `value` is the scenario's; the run has `used`, since an attack or a workload may need another. */
  keys: { name: string; type: string; meaning: string; value: string; used: string }[];
}

/** GET api/start of a real node, which shows its own ledger. It answers no other path under api/, but those of docs/api.md. */
export interface NodeStart {
  kind: "node";
  version: string;
  /** "main", "test", "local", … */
  network: string;
}

/**
 * Answer to POST api/run, whose body is a Choice. Real nodes have only run 1: they carry out the actions of each request
 * once and at once, whatever `at` says, and ignore the rest of the choice. They can only pay.
 * POST api/cancel?run=R ends a simulated run and forgets it. POST api/cancel?page=P does so with all runs that
 * POST api/run?page=P has asked for, also while they are built. docs/view.md states the limits of requests.
 */
export interface Started {
  run: number;
}

/** Answer with a status of 400 or more. */
export interface Failure {
  what: string;
  advice: string;
  /** For a translation: the first says `what`, and the others `advice`. */
  phrases?: Phrase[];
  /** Set by the page if loading it again may help. */
  offersReload?: boolean;
}

export interface World {
  /** "ten", "double-spend", … */
  scenario: string;
  description: string;
  seed: number;
  /** Only of a class, whose world changes: class/protocol.ts. */
  edition?: number;
  /** About input that is not used, or may mean something else. Real nodes have none. */
  warnings?: string[];
  participants: ByParticipant<{
    name: string;
    /** Place in the picture, from 0 to 1 in both directions. */
    x: number;
    y: number;
    /** Share of the hash rate, from 0 to 1. */
    hashShare: number;
    isAttacker: boolean;
  }>;
  /** Pairs of participants that can be connected. */
  links: Link[];
  /** Hashes a second, of all participants together. */
  hashRate: number;
  /** The mean number of attempts for the first block. */
  hashesPerBlock: number;
  /** Whether miners search nonces. Otherwise the simulator draws when they find a block. */
  isSearched: boolean;
  /** The number of signers, who are the first participants; 0 on a mined network. */
  signers: number;
  /** Name of the attack; empty if there is none. */
  attack: string;
  /** The attacks that this scenario can have. Real nodes have none. */
  possibleAttacks?: string[];
  /** Only of an eclipse: the participant whose connections the attacker wants. */
  victim?: ParticipantNumber;
}

/** An owner of coins: a participant's number, or an address that belongs to none. */
export type Owner = ParticipantNumber | string;

export interface Coin {
  owner: Owner;
  amount: number;
}

export interface Block {
  hash: string;
  /** Number of the block before it; null for block 0, which is the genesis block. */
  previous: BlockNumber | null;
  height: number;
  /** Null for the genesis block, and for a block that no participant has mined. */
  miner: ParticipantNumber | null;
  /** When it was found; null for the genesis block. */
  found: number | null;
  /** What its coinbase creates: the reward, or in the genesis block everybody's first coins. */
  created: Coin[];
  fees: number;
  payments: PaymentNumber[];
  bytes: number;
  nonce: number;
  /** Written like the hash, which must not be above it. */
  target: string;
  merkleRoot: string;
}

export interface Payment {
  id: string;
  inputs: Coin[];
  outputs: Coin[];
  fee: number;
  bytes: number;
}

/** A block or payment on its way to a participant that did not have it. */
export type Transfer = { from: ParticipantNumber; to: ParticipantNumber; leaves: number; arrives: number } & (
  | { what: "block"; number: BlockNumber }
  | { what: "payment"; number: PaymentNumber }
);

/** What happened, in order of time. `who` is a participant. */
export type Event = { at: number } & (
  /** The participant's best chain ends with the last block that its disk has kept. */
  | { kind: "started"; who: ParticipantNumber; block: BlockNumber }
  | { kind: "stopped"; who: ParticipantNumber }
  /** The first connection of a pair begins, or its last one ends. */
  | { kind: "connected" | "disconnected"; who: ParticipantNumber; other: ParticipantNumber }
  | { kind: "round"; round: number }
  | { kind: "agreed"; round: number }
  /** All rounds of the real nodes are over. They keep running, and mine while a payment waits. */
  | { kind: "roundsOver" }
  /** A simulated participant begins to mine, or ends that. */
  | { kind: "mines" | "rests"; who: ParticipantNumber }
  /** From the moment `from` on, it tries the nonces of this header from 0 on, at its hash rate. Its last search ends now. */
  | { kind: "search"; who: ParticipantNumber; from: number; previous: BlockNumber; header: string }
  | { kind: "mined"; who: ParticipantNumber; block: BlockNumber }
  /** A signed block has become final by the votes of these signers. Real nodes do not report it. */
  | { kind: "certified"; block: BlockNumber; signers: ParticipantNumber[] }
  /** The participant's best chain now ends with this block. Its pool loses and gains payments. */
  | { kind: "tip"; who: ParticipantNumber; block: BlockNumber; removed: PaymentNumber[]; added: PaymentNumber[] }
  /** The participant has a valid block that its best chain does not contain. */
  | { kind: "stale"; who: ParticipantNumber; block: BlockNumber }
  /** `rule` is a name such as "merkle_root_mismatch"; `detail` a sentence with what was found and what was expected. */
  | { kind: "blockRefused"; who: ParticipantNumber; block: BlockNumber; rule: string; detail: string }
  /** The participant's own payment. */
  | { kind: "paid"; who: ParticipantNumber; payment: PaymentNumber }
  /** Another's payment, now in the participant's pool. */
  | { kind: "held"; who: ParticipantNumber; payment: PaymentNumber }
  | { kind: "paymentRefused"; who: ParticipantNumber; payment: PaymentNumber; rule: string; detail: string }
  /** The participant had `payment`, and saw another one of the same coin: alone, or in a block that it takes. */
  | { kind: "doubleSpend"; who: ParticipantNumber; payment: PaymentNumber; refused: PaymentNumber }
  /** The participant could not pay; `detail` says why. */
  | { kind: "notPaid"; who: ParticipantNumber; detail: string }
  /** The participant disconnected a peer; `detail` names the misconduct. */
  | { kind: "peerDropped"; who: ParticipantNumber; detail: string }
  /** What came of the action with this index in the choice. An order to mine has its result when the search ends. */
  | { kind: "result"; action: number; isDone: boolean; detail: string }
  /** The damage of that action, which is a fault with a duration, is over. */
  | { kind: "repaired"; action: number }
  | { kind: "possible"; who: ParticipantNumber; orders: PossibleOrders }
  /** Whether there is any partition or cut link from now on. */
  | { kind: "cuts"; hasCuts: boolean }
  /** Only in a class: a student tries to cheat, with this block or payment. `rival` is the first payment of a double spend. */
  | { kind: "cheat"; who: ParticipantNumber; cheat: "twice" | "forge" | "inflate" | "tamper"; block?: BlockNumber; payment?: PaymentNumber; rival?: PaymentNumber }
  /** A fault or a repair. A class that commit becb13a saved has only the sentence. A publication names its team, and the payment at stake. */
  | { kind: "fault"; fault?: FaultKind; participants?: ParticipantNumber[]; team?: ParticipantNumber[]; payment?: PaymentNumber; detail: string }
);

/** Only a class has the last two: the teacher splits it, and a student publishes secret blocks. */
export type FaultKind =
  | "partition" | "heal" | "crash" | "restart" | "disconnect" | "reconnect" | "clock_skew" | "leave" | "no_such_link" | "repair_all" | "reconnect_all"
  | "split" | "publication";

/** A step of an attack. */
export interface AttackStep {
  at: number;
  kind: "observation" | "move" | "publication" | "refusal" | "delivery" | "reorganisation" | "end";
  participants: ParticipantNumber[];
  what: string;
}

export type EventOf<Kind extends Event["kind"]> = Extract<Event, { kind: Kind }>;

/** GET api/run?run=R&events=N&blocks=N&payments=N&transfers=N: what is new since the page had so many of each. */
export interface Part {
  /** Only in the first part. */
  world?: World;
  events: Event[];
  blocks: Block[];
  payments: Payment[];
  transfers: Transfer[];
  /** Everything up to this moment is known. */
  now: number;
  isOver: boolean;
  /** Only in the last part of a run that went well. */
  result?: Result;
  /** Only in the last part of a run that broke a check. */
  failure?: Failure;
}

/** Of a run that is over, GET api/report?run=R, api/ledger?run=R and api/scenario?run=R give these files. Before, they give 409. */
export interface Result {
  digest: string;
  /** The command that repeats this run, and whether it reads the file that api/scenario gives. */
  command: string;
  needsScenarioFile?: boolean;
  /** Where the run was not as asked. Real nodes have none. */
  warnings?: string[];
  blocks: { mined: number; mainChain: number; stale: number };
  payments: { created: number; confirmed: number; rejected: number; pending: number };
  balances: ByParticipant<number>;
  /** Whether all balances add up to the money that was issued. */
  isBalanced: boolean;
  /** Different best chains among the participants; 1 means that they agree. */
  tips: number;
  height: number;
  attack?: {
    name: string;
    succeeded: boolean;
    detail: string;
    story: AttackStep[];
    /** Chance of success by theory, from 0 to 1. */
    odds?: number;
    /** A payment for which the victim handed over goods, and which the attacker took back. */
    loss?: { victim: ParticipantNumber; amount: number };
    figures: { meaning: string; value: string; theory: string }[];
  };
  /** Names and titles of charts: GET api/figure?run=R&name=NAME&as=svg (or csv). */
  figures: { name: string; title: string; caption: string }[];
}

/** POST api/alter: somebody changes a payment in a block that everybody has. */
export interface Alteration {
  run: number;
  block: BlockNumber;
  payment: PaymentNumber;
  /** Which output of the payment, and its new amount. */
  output: number;
  amount: number;
  effort: Effort;
  /** The last block of the chain. Without it, that of the whole run. */
  tip?: BlockNumber;
}

/**
 * How far a forger goes: changes only the payment; also writes the new merkle root into the header; also finds a new proof of
 * work for this block; also signs the block as its miner.
 */
export type Effort = "payment" | "root" | "work" | "miner";

/** Answer to POST api/alter, by the real rules. */
export interface Altered {
  /** The checks of the altered block in their order, up to the first that fails. One that is not made does not fail. */
  checks: { what: string; isMade: boolean; passed: boolean; detail: string }[];
  /** The altered block and those after it up to the tip. `hash` is the new one; `isValid` says whether it still fits. */
  blocks: { block: BlockNumber; hash: string; previous: string; isValid: boolean; why: string }[];
  /** One or two sentences: what the forger has reached, and what is still in the way. */
  conclusion: string;
}

/** A mean over seeds. From two seeds on it has an interval of 95 % confidence. */
export interface Estimate {
  mean: number;
  interval?: [number, number];
}

export interface Measure {
  /** "success", "revenue_share", "stale_share", "block_seconds", or a figure of the attack. */
  name: string;
  meaning: string;
  unit: "chance" | "share" | "seconds" | "number";
  shown: Estimate;
  control?: Estimate;
  theory?: number;
}

/** What a choice with `seeds` has given so far. Large worlds get fewer seeds, but at least ten. */
export interface Sweep {
  /** How many gave a result, and how many did not. */
  seeds: number;
  failed: number;
  isOver: boolean;
  /** Where runs were not as asked, and why there is no theory. */
  warnings: string[];
  measures: Measure[];
}

/** A payment of the coin that the payer has in the genesis block. */
export interface HandPayment {
  payer: ParticipantNumber;
  payee: ParticipantNumber;
  amount: number;
}

/** Whether the signature fits this payment and the payer's public key. `message` is the hash that is signed. */
export interface Signed {
  publicKey: string;
  message: string;
  signature: string;
  fits: boolean;
}

export interface Attempt {
  nonce: number;
  hash: string;
  meetsTarget: boolean;
}

/** A payment's way up the merkle tree. `leaf` is its full hash, and the `parent` of the last step is the root. */
export interface MerklePath {
  position: number;
  /** Of the block's transactions, with the reward. */
  count: number;
  leaf: string;
  /** `side` is that of the sibling, and `covers` says what is below it: "payments 4 to 7". */
  steps: { sibling: string; side: "left" | "right"; covers: string; parent: string }[];
}

/** POST api/NAME calculates with Bezant's own code. Each request also has the member `run`, which need not be over. */
export interface Calculations {
  /** SHA-256 of a text in UTF-8, of at most 100,000 bytes. */
  hash: { request: { text: string }; answer: { hash: string } };
  /** The header of a search, with at most 100 nonces in a row. */
  attempts: {
    request: { header: string; first: number; count: number };
    answer: { merkleRoot: string; time: number; target: string; hashesPerBlock: number; attempts: Attempt[] };
  };
  sign: { request: HandPayment & { signer: ParticipantNumber }; answer: Signed };
  verify: { request: HandPayment & { signature: string }; answer: Signed };
  path: { request: { block: BlockNumber; payment: PaymentNumber }; answer: MerklePath };
  /** Only in a run that is over. */
  alter: { request: Omit<Alteration, "run">; answer: Altered };
}
