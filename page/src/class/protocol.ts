// SPDX-License-Identifier: Apache-2.0
// What the pages of a class get from the C++ in src/class. Amounts are in the smallest unit. A seat is the index of a
// student, and its number as a participant.
import type { Phrase } from "../language/phrase";
import type { Failure } from "../protocol";

export type Seat = number;

export interface BankPayment {
  from: Seat;
  to: Seat;
  amount: number;
}

/** `share` is of the hash rate of all who mine, in thousandths. */
export interface Team {
  leader: Seat;
  size: number;
  share: number;
  /** Of the tip of the secret chain, and of the last block that it shares with the class. */
  height: number;
  forkHeight: number;
  members: Seat[];
  /** The payment to take back, by its number in the wall's run. */
  payment: number;
}

/** The last team, if it has ended without publishing its chain. */
export interface EndedTeam {
  leader: Seat;
  isByRestart: boolean;
}

// The phone and its module.

/** What a phone keeps of its class. Blocks are in hexadecimal, parents first. */
export interface KeptClass {
  id: string;
  genesis: string;
  blocks: string[];
  isMining: boolean;
}

/** The answer to each request but /view. `kept` has only the blocks that are new. */
export interface Output {
  frames: string[];
  isDenied: boolean;
  kept: KeptClass;
}

/** Amounts are as the student has typed them. */
export type Action =
  | { kind: "bank"; to: Seat; amount: string }
  | { kind: "pay"; to: Seat; amount: string; fee: string }
  | { kind: "mine"; isOn: boolean }
  | { kind: "attempt" }
  | { kind: "twice"; to: Seat; also: Seat }
  | { kind: "forge"; to: Seat }
  | { kind: "inflate" | "tamper" }
  | { kind: "lead" | "follow" | "publish" | "leave" };

export interface Bank {
  balance: number;
  isFrozen: boolean;
  payments: BankPayment[];
}

/** What the teacher's program says, each second. */
export interface Status {
  kind: "status";
  /** The time since the class started, in milliseconds. */
  now: number;
  task: number;
  isPaused: boolean;
  present: number;
  team: Team | null;
  endedTeam: EndedTeam | null;
  /** The id of the payment that the last team set out to take back; empty if there was no team. */
  stake: string;
  /** In which of the two largest parts of a cut network this phone is. The part with the lowest seat is 0. */
  side: 0 | 1 | null;
  /** Attempts in 1,000 seconds, and thousandths of all: what this phone has, or would have if it mined. */
  rate: number;
  share: number;
  /** In how many pools this phone's last payment is. */
  heard: number;
  bank?: Bank;
}

export interface Attempt {
  nonce: number;
  hash: string;
}

export interface Search {
  height: number;
  previous: string;
  payments: number;
  /** Subsidy and fees. */
  reward: number;
  fees: number;
  target: string;
  count: number;
  /** The newest first. */
  latest: Attempt[];
  best: Attempt | null;
}

export interface OwnPayment {
  id: string;
  isOut: boolean;
  other: Seat | null;
  amount: number;
  confirmations: number;
  waits: boolean;
}

export interface Refused {
  from: Seat | null;
  isBlock: boolean;
  rule: string;
  /** An English sentence with what was found and what was expected; empty for a payment. */
  detail: string;
}

/** What a student has done, by the phone's best chain: blocks and payments in it, and own blocks that it lacks. */
export interface Deeds {
  mined: number;
  stale: { hash: string; height: number }[];
  paid: number;
  received: number;
}

/** What the phone's own participant says. Lists have the newest first. */
export interface Ledger {
  height: number;
  tip: string;
  supply: number;
  neighbours: Seat[];
  /** All coins on the chain, and the rewards among them that cannot be spent yet. */
  balance: number;
  immature: number;
  /** What amount and fee of the next payment may be together: ripe coins that no payment in the pool spends, and own change. */
  payable: number;
  /** What others pay to this phone in the pool. */
  coming: number;
  /** The last block that the phone has found since the page was loaded. */
  found: { hash: string; height: number; isSecret: boolean } | null;
  deeds: Deeds;
  /** Payments in the pool. */
  waiting: number;
  payments: OwnPayment[];
  search: Search;
  chain: { height: number; hash: string; miner: Seat | null; payments: number; isStale: boolean }[];
  signatures: number;
  refusals: number;
  refused: Refused[];
}

/** The last cheat. */
export interface Cheat {
  name: "twice" | "forge" | "inflate" | "tamper" | "team";
  neighbours: number;
  /** Of the block that was sent. */
  height: number;
  /** The rule that each refuser has named. If no neighbour answers, students further away are asked. */
  verdicts: string[];
  /** Who has named each entry of `verdicts`. */
  refusers: Seat[];
  /** Of two payments of one coin. For a team, the first is the one to take back. */
  confirmations: number[];
  /** Whether one of these two is in the phone's mempool. */
  waits: boolean;
}

export interface PhoneView {
  key: string;
  isConnected: boolean;
  denial?: Failure;
  students: { name: string; key: string; isRemoved: boolean }[];
  status: Status | null;
  /** Why the bank refused the last payment; empty if it did not. */
  bankRefusal: string;
  bankRefusalPhrases: Phrase[];
  isMining: boolean;
  /** Once the class has started. */
  ledger?: Ledger;
  cheat?: Cheat | null;
  /** Of the team's chain, while the phone mines in secret. */
  secretHeight?: number;
}

// The wall and the teacher's program. Once the class has started, GET api/run gives parts as ../protocol.ts describes them.
// A part has the world unless the parameter `run` is its edition. GET api/report, api/results and api/ledger give those files.

export interface Student {
  name: string;
  key: string;
  isSimulated: boolean;
  isRemoved: boolean;
  weight: number;
  isBeyondSplit: boolean;
  atBank: number;
  isFrozen: boolean;
}

export interface ClassState {
  id: string;
  code: string;
  students: Student[];
  /** How many simulated students the teacher has asked for. */
  simulated: number;
  isDoorOpen: boolean;
  /** The Unix time of the genesis block; 0 before the start. */
  startTime: number;
  /** How many students the class started with; 0 before. */
  owners: number;
  task: number;
  paceSeconds: number;
  isPaused: boolean;
  cuts: { one: Seat; other: Seat }[];
  bankPayments: BankPayment[];
}

/** The answer to GET api/class, and to POST api/class with a Command. */
export interface Wall {
  state: ClassState;
  present: boolean[];
  /** How many WebSockets phones have opened since the program started. */
  visits: number;
  team: Team | null;
  endedTeam: EndedTeam | null;
  /** What students may open, the most likely first. */
  addresses: string[];
}

/** `student` is a key. */
export type Command =
  | { kind: "start" | "simulate" | "empty" | "split" | "heal" | "undo" }
  | { kind: "pause"; isOn: boolean }
  | { kind: "door"; isOpen: boolean }
  | { kind: "task"; task: number }
  | { kind: "pace"; seconds: number }
  | { kind: "cut"; one: Seat; other: Seat; isOn: boolean }
  | { kind: "weight"; student: string; weight: number }
  | { kind: "rename"; student: string; name: string }
  | { kind: "remove"; student: string }
  | { kind: "freeze"; student: string; isOn: boolean }
  | { kind: "balance"; student: string; amount: number };
