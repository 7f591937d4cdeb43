// SPDX-License-Identifier: Apache-2.0
// What is so after each event, worked out in the slow and obvious way. It shares no code with the page.
import type { BlockNumber, Event, Owner, ParticipantNumber, PaymentNumber } from "#messages/run";
import type { EventOf, Run } from "../../src/moment";
import type { ByBlock } from "../../src/numbers";

export class Witness {
  readonly run: Run;
  readonly names: ByBlock<string>;
  readonly past: Event[] = [];
  private readonly byKind = new Map<string, Event[]>();
  private readonly chains = new Map<BlockNumber, BlockNumber[]>();
  readonly everybody: ParticipantNumber[];
  /** Of the participants that run. */
  readonly tips = new Map<ParticipantNumber, BlockNumber>();
  readonly pools = new Map<ParticipantNumber, Set<PaymentNumber>>();
  readonly miners = new Set<ParticipantNumber>();
  private links: ParticipantNumber[][] = [];
  private readonly received = new Map<ParticipantNumber, Set<BlockNumber>>();

  constructor(run: Run, names: ByBlock<string>) {
    this.run = run;
    this.names = names;
    this.everybody = Array.from(run.world.participants.keys());
    for (const who of this.everybody) this.received.set(who, new Set());
  }

  /** The witness of the same run after all events up to this time. */
  at(time: number): Witness {
    const other = new Witness(this.run, this.names);
    for (const event of this.run.events) if (event.at <= time) other.see(event);
    return other;
  }

  see(event: Event): void {
    this.past.push(event);
    if (!this.byKind.get(event.kind)?.push(event)) this.byKind.set(event.kind, [event]);
    if (!("who" in event)) return;
    const { who } = event;
    const pool = this.pools.get(who);
    if (event.kind === "started") this.pools.set(who, new Set());
    if (event.kind === "started" || event.kind === "tip") this.tips.set(who, event.block);
    if (event.kind === "stopped") for (const state of [this.tips, this.pools, this.miners]) state.delete(who);
    if (event.kind === "mines") this.miners.add(who);
    if (event.kind === "rests") this.miners.delete(who);
    if (event.kind === "connected") this.links.push([who, event.other]);
    if (event.kind === "disconnected") this.links = this.links.filter((link) => !(link.includes(who) && link.includes(event.other)));
    if (event.kind === "paid" || event.kind === "held") pool?.add(event.payment);
    if (event.kind === "tip") for (const payment of event.removed) pool?.delete(payment);
    if (event.kind === "tip") for (const payment of event.added) pool?.add(payment);
    if (event.kind === "mined") this.received.get(who)?.add(event.block);
    if (event.kind === "tip" || event.kind === "stale") for (const block of this.chain(event.block)) this.received.get(who)?.add(block);
  }

  all<Kind extends Event["kind"]>(kind: Kind): EventOf<Kind>[] {
    return (this.byKind.get(kind) ?? []) as EventOf<Kind>[];
  }

  /** The participant of this name. */
  who(name: string): ParticipantNumber {
    const who = this.run.world.participants.findIndex((one) => one.name === name);
    if (who === -1) throw new Error(`nobody is called ${name}`);
    return who;
  }

  /** The participants of a list such as "Alice, Bob and Carol". */
  group = (list: string): ParticipantNumber[] => list.split(/, | and /).map((name) => this.who(name));

  block(name: string): BlockNumber {
    const block = this.names.findIndex((one) => one === name);
    if (block === -1) throw new Error(`no block is called ${name}`);
    return block;
  }

  isHonest = (who: ParticipantNumber): boolean => !this.run.world.participants[who].isAttacker;

  chain(tip: BlockNumber): BlockNumber[] {
    const { previous } = this.run.blocks[tip];
    const chain = this.chains.get(tip) ?? [tip, ...(previous === null ? [] : this.chain(previous))];
    this.chains.set(tip, chain);
    return chain;
  }

  /** Those that run, and whose tip is such. */
  withTip = (fits: (tip: BlockNumber) => boolean): ParticipantNumber[] => Array.from(this.tips).flatMap(([who, tip]) => (fits(tip) ? [who] : []));
  followers = (block: BlockNumber): ParticipantNumber[] => this.withTip((tip) => this.chain(tip).includes(block));
  holders = (block: BlockNumber): ParticipantNumber[] => this.everybody.filter((who) => this.received.get(who)?.has(block));
  waiting = (payment: PaymentNumber): number => Array.from(this.pools.values()).filter((pool) => pool.has(payment)).length;
  confirmed = (payment: PaymentNumber): number =>
    this.withTip((tip) => this.chain(tip).some((block) => this.run.blocks[block].payments.includes(payment))).length;

  /** The tips of honest participants on which no other such tip builds. */
  branches(): BlockNumber[] {
    const tips = Array.from(new Set(Array.from(this.tips).flatMap(([who, tip]) => (this.isHonest(who) ? [tip] : []))));
    return tips.filter((tip) => !tips.some((other) => other !== tip && this.chain(other).includes(tip)));
  }

  isLinked = (one: ParticipantNumber, other: ParticipantNumber): boolean => this.links.some((link) => link.includes(one) && link.includes(other));

  reachable(from: ParticipantNumber): ParticipantNumber[] {
    const found = new Set(this.tips.has(from) ? [from] : []);
    for (const who of found) for (const link of this.links) if (link.includes(who)) for (const end of link) found.add(end);
    return Array.from(found).sort((one, other) => one - other);
  }

  /** The parts of the network in which somebody is honest, the largest first. */
  parts(): ParticipantNumber[][] {
    const parts = new Map(Array.from(this.tips.keys()).filter(this.isHonest).map((who) => [this.reachable(who).join(), this.reachable(who)]));
    return Array.from(parts.values()).sort((one, other) => other.length - one.length);
  }

  balance(owner: Owner, tip: BlockNumber): number {
    const blocks = this.chain(tip).map((block) => this.run.blocks[block]);
    const payments = blocks.flatMap((block) => block.payments.map((payment) => this.run.payments[payment]));
    const sum = (coins: { owner: Owner; amount: number }[]): number => coins.reduce((all, coin) => all + (coin.owner === owner ? coin.amount : 0), 0);
    return sum(blocks.flatMap(({ created }) => created)) + sum(payments.flatMap(({ outputs }) => outputs)) - sum(payments.flatMap(({ inputs }) => inputs));
  }
}
