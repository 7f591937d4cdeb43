// SPDX-License-Identifier: Apache-2.0
// What each block is at a moment. Only the cheats of a class are known from later events.
import type { BlockNumber } from "#messages/run";
import { cheatBlocksOf } from "./branches";
import { cached } from "./cached";
import { isAncestor, type Moment, type Run } from "./moment";
import { genesis, type ByBlock } from "./numbers";

/**
 * main: on everybody's chain, as far as they have come. rival: some follow it, and some another branch. secret: nobody but its
 * finder has it. refused: it breaks a rule. stale: valid, but on nobody's chain.
 */
export type Standing = "main" | "rival" | "secret" | "refused" | "stale";

export interface Standings {
  /** Of all blocks that are known. */
  standings: Map<BlockNumber, Standing>;
  /** How many running participants have each block in their best chain. */
  followers: Map<BlockNumber, number>;
  /** The newest block that more than half of the running participants follow. */
  tip: BlockNumber;
}

/** After how many events each block has reached a participant other than its finder. */
const reachedIn = cached((run: Run): ByBlock<number> => {
  const reached = run.blocks.map(() => Infinity);
  reached[genesis] = 0;
  run.events.forEach((event, index) => {
    if (event.kind !== "tip" && event.kind !== "blockRefused" && event.kind !== "stale") return;
    for (let block = event.block; reached[block] === Infinity; block = run.blocks[block].previous ?? genesis) {
      if (run.blocks[block].miner === event.who) break;
      reached[block] = index + 1;
    }
  });
  return reached;
});

export const isSecret = (run: Run, moment: Moment, block: BlockNumber): boolean => reachedIn(run)[block] > moment.events;

function followersOf(run: Run, moment: Moment): Map<BlockNumber, number> {
  const byTip = new Map<BlockNumber, number>();
  for (const tip of moment.tips.filter((_, who) => moment.running[who])) byTip.set(tip, (byTip.get(tip) ?? 0) + 1);
  const followers = new Map<BlockNumber, number>();
  for (const [tip, count] of byTip) {
    for (let block: BlockNumber | null = tip; block !== null; block = run.blocks[block].previous) {
      followers.set(block, (followers.get(block) ?? 0) + count);
    }
  }
  return followers;
}

/** The lowest height at which participants follow different blocks that are not secret. */
function forkHeight(run: Run, moment: Moment, followers: Map<BlockNumber, number>): number {
  const seen = new Set<number>();
  let lowest = Infinity;
  for (const block of followers.keys()) {
    if (isSecret(run, moment, block)) continue;
    const { height } = run.blocks[block];
    if (seen.has(height)) lowest = Math.min(lowest, height);
    seen.add(height);
  }
  return lowest;
}

const known = cached<Run, WeakMap<Moment, Standings>>(() => new WeakMap());

/** Several parts of the page ask for the same moment, so it is worked out once. */
export function standingsAt(run: Run, moment: Moment): Standings {
  const standings = known(run).get(moment) ?? workOut(run, moment);
  known(run).set(moment, standings);
  return standings;
}

function workOut(run: Run, moment: Moment): Standings {
  const followers = followersOf(run, moment);
  const fork = forkHeight(run, moment, followers);
  const standingOf = (block: BlockNumber): Standing => {
    const { miner, height, previous } = run.blocks[block];
    const isFollowed = followers.has(block) || block === genesis;
    if (!isFollowed && (moment.refusedBlocks.has(block) || cheatBlocksOf(run).has(block))) return "refused";
    // Its finder may hide it, may have it on a disk, or may be about to follow it.
    const mayBeKept = miner !== null && (run.world.participants[miner].isAttacker || !moment.running[miner] || moment.tips[miner] === previous);
    if (isSecret(run, moment, block) && (isFollowed || mayBeKept)) return "secret";
    if (!isFollowed) return "stale";
    return height < fork ? "main" : "rival";
  };
  const half = (followers.get(genesis) ?? 0) / 2;
  let tip = genesis;
  for (const [block, count] of followers) if (count > half && block > tip) tip = block;
  return { standings: new Map(Array.from(moment.known, (block) => [block, standingOf(block)])), followers, tip };
}

/**
 * The last blocks of the branches that honest participants follow, the longest branch first. More than one is a fork. A
 * participant that has not yet heard of the newest block follows no branch of its own.
 */
export function headsAt(run: Run, moment: Moment): BlockNumber[] {
  const { participants } = run.world;
  const tips = new Set(moment.tips.filter((_, who) => moment.running[who] && !participants[who].isAttacker));
  const sorted = Array.from(tips).sort((one, other) => run.blocks[other].height - run.blocks[one].height || one - other);
  const heads: BlockNumber[] = [];
  for (const tip of sorted) {
    if (!heads.some((head) => isAncestor(run.blocks, tip, head))) heads.push(tip);
  }
  return heads;
}

/** The blocks that most participants have in their best chain after the last event that is known. */
export const finalChainOf = cached((run: Run): Set<BlockNumber> => {
  const tips = run.world.participants.map(() => genesis);
  for (const event of run.events) if (event.kind === "tip" || event.kind === "started") tips[event.who] = event.block;
  const holders = new Map<BlockNumber, number>();
  for (const tip of tips) holders.set(tip, (holders.get(tip) ?? 0) + 1);
  const [[last]] = Array.from(holders).sort(([one, ones], [other, others]) => others - ones || other - one);
  const chain = new Set<BlockNumber>();
  for (let block: BlockNumber | null = last; block !== null; block = run.blocks[block].previous) chain.add(block);
  return chain;
});
