// SPDX-License-Identifier: Apache-2.0
// The state of all participants at any moment of a run, worked out from its events.
import type { Block, BlockNumber, Event, Link, Owner, Part, ParticipantNumber, Payment, PaymentNumber, PossibleOrders, World } from "#messages/run";
import { localAmount } from "./language/language";
import { genesis, numbered, participantNumber, type ByBlock, type ByParticipant, type ByPayment } from "./numbers";

export type EventOf<Kind extends Event["kind"]> = Extract<Event, { kind: Kind }>;

/** All that the page has of a run. It grows while the program still simulates. */
export interface Run extends Omit<Part, "blocks" | "payments"> {
  number: number;
  world: World;
  blocks: ByBlock<Block>;
  payments: ByPayment<Payment>;
}

/** A block that somebody refused, with the rule that it breaks. */
interface Refusal {
  by: Set<ParticipantNumber>;
  rule: string;
  detail: string;
}

/** The network after the first `events` events. */
export interface Moment {
  at: number;
  events: number;
  /** Which participants run. */
  running: ByParticipant<boolean>;
  /** Which participants mine. Real nodes do not tell. */
  mining: ByParticipant<boolean>;
  /** Last block of each participant's best chain. */
  tips: ByParticipant<BlockNumber>;
  /** The payments that wait in each participant's pool. */
  pools: ByParticipant<Set<PaymentNumber>>;
  /** Connections, as "SMALLER-LARGER". */
  connected: Set<string>;
  /** What the visitor can order. Only a simulation tells. */
  possible: ByParticipant<PossibleOrders | undefined>;
  hasCuts: boolean;
  /** Blocks found so far, and blocks that reached somebody. */
  known: Set<BlockNumber>;
  refusedBlocks: Map<BlockNumber, Refusal>;
  refusedPayments: Map<PaymentNumber, Refusal>;
  /** 0 before the first round. */
  round: number;
  /** Whether the participants have ended this round in agreement. */
  hasAgreed: boolean;
}

export function firstRun(number: number, part: Part): Run {
  if (!part.world) throw new Error("the first part of a run describes its world");
  return { ...part, number, world: part.world, blocks: numbered(part.blocks), payments: numbered(part.payments) };
}

/** The run with what has come since. Runs are never changed, so that views notice. */
export function longerRun(run: Run, part: Part): Run {
  return {
    ...run,
    ...part,
    world: run.world,
    events: run.events.concat(part.events),
    blocks: run.blocks.concat(part.blocks),
    payments: run.payments.concat(part.payments),
    transfers: run.transfers.concat(part.transfers),
  };
}

const consequences = ["search", "result", "repaired", "possible", "cuts"] as const;
/** An event that only adds to the one before it. It is no step and no story of its own. */
export type Consequence = Extract<Event, { kind: (typeof consequences)[number] }>;
export const isConsequence = (event: Event): event is Consequence => consequences.some((kind) => kind === event.kind);

export function linkName(one: ParticipantNumber, other: ParticipantNumber): string {
  return one < other ? `${one}-${other}` : `${other}-${one}`;
}

export function linkNamed(name: string): Link {
  const [one, other] = name.split("-").map(Number).map(participantNumber);
  return [one, other];
}

function beginning(world: World): Moment {
  const all = world.participants;
  return {
    at: 0,
    events: 0,
    running: all.map(() => false),
    mining: all.map(() => false),
    tips: all.map(() => genesis),
    pools: all.map(() => new Set<PaymentNumber>()),
    connected: new Set(),
    possible: all.map(() => undefined),
    hasCuts: false,
    known: new Set([genesis]),
    refusedBlocks: new Map(),
    refusedPayments: new Map(),
    round: 0,
    hasAgreed: false,
  };
}

function copyOf(moment: Moment): Moment {
  return {
    ...moment,
    running: moment.running.slice(),
    mining: moment.mining.slice(),
    tips: moment.tips.slice(),
    pools: moment.pools.map((pool) => new Set(pool)),
    connected: new Set(moment.connected),
    possible: moment.possible.slice(),
    known: new Set(moment.known),
    refusedBlocks: new Map(Array.from(moment.refusedBlocks, ([block, why]) => [block, { ...why, by: new Set(why.by) }])),
    refusedPayments: new Map(
      Array.from(moment.refusedPayments, ([payment, why]) => [payment, { ...why, by: new Set(why.by) }]),
    ),
  };
}

function refuse<Key>(refusals: Map<Key, Refusal>, what: NoInfer<Key>, event: Extract<Event, { rule: string }>): void {
  const known = refusals.get(what);
  if (known) known.by.add(event.who);
  else refusals.set(what, { by: new Set([event.who]), rule: event.rule, detail: event.detail });
}

/** Changes the moment by one event. */
function apply(moment: Moment, event: Event): void {
  moment.at = event.at;
  moment.events += 1;
  switch (event.kind) {
    case "started":
      moment.running[event.who] = true;
      moment.tips[event.who] = event.block;
      break;
    case "stopped":
      moment.running[event.who] = moment.mining[event.who] = false;
      moment.pools[event.who].clear();
      break;
    case "mines":
    case "rests":
      moment.mining[event.who] = event.kind === "mines";
      break;
    case "connected":
      moment.connected.add(linkName(event.who, event.other));
      break;
    case "disconnected":
      moment.connected.delete(linkName(event.who, event.other));
      break;
    case "possible":
      moment.possible[event.who] = event.orders;
      break;
    case "cuts":
      moment.hasCuts = event.hasCuts;
      break;
    case "round":
      moment.round = event.round;
      moment.hasAgreed = false;
      break;
    case "agreed":
      moment.hasAgreed = true;
      break;
    case "mined":
    case "stale":
      moment.known.add(event.block);
      break;
    case "tip":
      moment.known.add(event.block);
      moment.tips[event.who] = event.block;
      for (const payment of event.removed) moment.pools[event.who].delete(payment);
      for (const payment of event.added) moment.pools[event.who].add(payment);
      break;
    case "blockRefused":
      moment.known.add(event.block);
      refuse(moment.refusedBlocks, event.block, event);
      break;
    case "paid":
    case "held":
      moment.pools[event.who].add(event.payment);
      break;
    case "paymentRefused":
      refuse(moment.refusedPayments, event.payment, event);
      break;
  }
}

/** So that all checkpoints together need about as much memory as the events. */
function eventsBetweenCheckpoints(world: World): number {
  return Math.max(2000, 20 * world.participants.length);
}

/** Gives the state at any moment. Going back starts from the last checkpoint before it. */
export class Replay {
  private run: Run;
  private readonly checkpoints: Moment[];

  constructor(run: Run) {
    this.run = run;
    this.checkpoints = [beginning(run.world)];
  }

  /** The same run, now with more events. */
  extend(run: Run): void {
    this.run = run;
  }

  /** The number of events up to and including this time. */
  eventsUntil(at: number): number {
    let low = 0;
    let high = this.run.events.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.run.events[middle].at <= at) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The state after this many events. The caller may keep it; nobody may change it. */
  after(events: number): Moment {
    const wanted = Math.max(0, Math.min(events, this.run.events.length));
    const last = this.checkpoints.findLast((checkpoint) => checkpoint.events <= wanted) ?? this.checkpoints[0];
    const moment = copyOf(last);
    while (moment.events < wanted) {
      apply(moment, this.run.events[moment.events]);
      const newest = this.checkpoints[this.checkpoints.length - 1];
      if (moment.events === newest.events + eventsBetweenCheckpoints(this.run.world)) this.checkpoints.push(copyOf(moment));
    }
    return moment;
  }

  /** The state at this time. */
  at(time: number): Moment {
    return { ...this.after(this.eventsUntil(time)), at: time };
  }
}

/** Whether `newer` is this block or builds on it. */
export function isAncestor(blocks: ByBlock<Block>, older: BlockNumber, newer: BlockNumber): boolean {
  let block = newer;
  while (blocks[block].height > blocks[older].height) block = blocks[block].previous ?? genesis;
  return block === older;
}

/** The blocks of the chain that ends with `tip`, from the genesis block on. */
export function chainTo(blocks: ByBlock<Block>, tip: BlockNumber): BlockNumber[] {
  const chain: BlockNumber[] = [];
  for (let block: BlockNumber | null = tip; block !== null; block = blocks[block].previous) chain.push(block);
  return chain.reverse();
}

/** What each owner has after the block `tip`: the coins that its chain creates, without those that it spends. */
export function balancesAt(run: Run, tip: BlockNumber): Map<Owner, number> {
  const balances = new Map<Owner, number>();
  const add = (owner: Owner, amount: number): void => {
    balances.set(owner, (balances.get(owner) ?? 0) + amount);
  };
  for (const number of chainTo(run.blocks, tip)) {
    const block = run.blocks[number];
    for (const coin of block.created) add(coin.owner, coin.amount);
    for (const payment of block.payments) {
      for (const coin of run.payments[payment].inputs) add(coin.owner, -coin.amount);
      for (const coin of run.payments[payment].outputs) add(coin.owner, coin.amount);
    }
  }
  return balances;
}

/** "12.5 BZT" without the unit: at least two decimals, and more only where they are needed. */
export const amountText = (amount: number): string => signedText(amount < 0 ? "−" : "", amount);

/** As `amountText`, but a gain has a plus sign: "+12.50". */
export const changeText = (change: number): string => (change > 0 ? signedText("+", change) : amountText(change));

function signedText(sign: string, amount: number): string {
  // A number of BZT in JSON keeps all eight decimals only below this.
  if (Math.abs(amount) >= 2 ** 51) return `about ${sign}${Math.round(Math.abs(amount) / 1e8).toLocaleString("en-US")}`;
  const digits = Math.abs(amount).toString().padStart(9, "0");
  const whole = digits.slice(0, -8).replace(/\B(?=(\d{3})+$)/g, ",");
  const decimals = digits.slice(-8).replace(/0{1,6}$/, "");
  return localAmount(`${sign}${whole}.${decimals}`);
}
