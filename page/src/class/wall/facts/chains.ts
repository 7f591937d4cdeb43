// SPDX-License-Identifier: Apache-2.0
// What the pictures ask about the chain and its branches.
import type { BlockNumber, Event, ParticipantNumber, PaymentNumber } from "#messages/run";
import { chainTo, isAncestor, Replay, type Moment, type Run } from "../../../moment";
import { genesis } from "../../../numbers";

/** A class at one moment. The pictures get the newest one, wherever the time line stands. */
export interface Scene {
  run: Run;
  moment: Moment;
}

export const presentIn = (moment: Moment): ParticipantNumber[] => moment.running.flatMap((runs, who) => (runs ? [who] : []));

/** The newest block that more than half of these students have in their chains. */
export function tipOf({ run, moment }: Scene, students: ParticipantNumber[]): BlockNumber {
  const followers = new Map<BlockNumber, number>();
  for (const who of students) for (const block of chainTo(run.blocks, moment.tips[who])) followers.set(block, (followers.get(block) ?? 0) + 1);
  // Those that a majority has are in one chain, and a block has a higher number than its parent.
  return Array.from(followers).reduce((newest, [block, count]) => (2 * count > students.length && block > newest ? block : newest), genesis);
}

/** The chain of most who are here, from the genesis block on. When all but one have left, the absent ones count too. */
export function commonChain(scene: Scene): BlockNumber[] {
  const present = presentIn(scene.moment);
  return chainTo(scene.run.blocks, tipOf(scene, present.length > 1 ? present : Array.from(scene.moment.tips.keys())));
}

/** The blocks of two chains after the last one that they share. */
export function branchesOf(run: Run, one: BlockNumber, other: BlockNumber): [BlockNumber[], BlockNumber[]] {
  const [ones, others] = [chainTo(run.blocks, one), chainTo(run.blocks, other)];
  const shared = ones.filter((block, height) => others[height] === block).length;
  return [ones.slice(shared), others.slice(shared)];
}

/** Those who are here and have this block in their chains. */
export const followersOf = ({ run, moment }: Scene, block: BlockNumber): ParticipantNumber[] =>
  presentIn(moment).filter((who) => isAncestor(run.blocks, block, moment.tips[who]));

export const minersOf = (run: Run, blocks: BlockNumber[]): ParticipantNumber[] => blocks.flatMap((block) => run.blocks[block].miner ?? []);

export const paymentsOf = (run: Run, blocks: BlockNumber[]): PaymentNumber[] => blocks.flatMap((block) => run.blocks[block].payments);

/** A payment is in the common chain, or else in the mempool of somebody, or else gone. */
export type Fate = "confirmed" | "waiting" | "gone";

export function fatesIn(scene: Scene): (payment: PaymentNumber) => Fate {
  const confirmed = new Set(paymentsOf(scene.run, commonChain(scene)));
  return (payment) => (confirmed.has(payment) ? "confirmed" : scene.moment.pools.find((pool) => pool.has(payment)) ? "waiting" : "gone");
}

const momentsBefore = new WeakMap<Event, Moment>();

/** The class just before one of its events. The first call for an event replays the run. */
export function sceneBefore(run: Run, event: Event): Scene {
  const moment = momentsBefore.get(event) ?? new Replay(run).after(run.events.indexOf(event));
  momentsBefore.set(event, moment);
  return { run, moment };
}

/** Each value once with how often it occurs, the most frequent first. */
export function tally<Value>(values: Value[]): [Value, number][] {
  const counts = new Map<Value, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return Array.from(counts).sort(([, one], [, other]) => other - one);
}
