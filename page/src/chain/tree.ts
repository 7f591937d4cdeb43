// SPDX-License-Identifier: Apache-2.0
// Where each block stands in the picture of the chain, and what has become of it.
import { type Fate, fatesOf } from "../fates";
import { type Moment, type Run, chainTo } from "../moment";
import { genesis } from "../numbers";
import type { Block, BlockNumber, ByBlock, ByParticipant } from "../protocol";
import type { ViewProps } from "../view";

/**
 * What a block is at a moment. main: on everybody's chain, as far as they have come. rival: some follow it, and some
 * another of its height. secret: nobody but its finder has it. refused: it breaks a rule. stale: valid, but on nobody's
 * chain.
 */
export type Standing = "main" | "rival" | "secret" | "refused" | "stale";

/** What is known of the blocks from the whole run, so that no block moves in the picture when the time does. */
export interface Tree {
  /** What becomes of each block in the end: its colour. */
  fates: ByBlock<Fate>;
  /** Row 0 is the main chain at the end. Refused blocks are above it, other branches below. */
  rows: ByBlock<number>;
  /** When each block first reached a participant other than its finder. */
  reached: ByBlock<number | undefined>;
}

/** What the details beside the tree are given. */
export interface DetailsProps extends ViewProps {
  /** End of the main chain. */
  tip: BlockNumber;
  standings: Map<BlockNumber, Standing>;
  followers: Map<BlockNumber, number>;
}

/** How many participants have each block in their best chain. */
export function followersOf(blocks: ByBlock<Block>, tips: ByParticipant<BlockNumber>): Map<BlockNumber, number> {
  const byTip = new Map<BlockNumber, number>();
  for (const tip of tips) byTip.set(tip, (byTip.get(tip) ?? 0) + 1);
  const followers = new Map<BlockNumber, number>();
  for (const [tip, count] of byTip) {
    for (let block: BlockNumber | null = tip; block !== null; block = blocks[block].previous) {
      followers.set(block, (followers.get(block) ?? 0) + count);
    }
  }
  return followers;
}

/** The end of the main chain: at each fork it goes where most participants are. */
export function mainTip(blocks: ByBlock<Block>, followers: Map<BlockNumber, number>): BlockNumber {
  const next = new Map<BlockNumber, BlockNumber>();
  for (const [block, count] of followers) {
    const { previous } = blocks[block];
    if (previous === null) continue;
    const rival = next.get(previous);
    const rivals = rival === undefined ? 0 : (followers.get(rival) ?? 0);
    if (rival === undefined || count > rivals || (count === rivals && block < rival)) next.set(previous, block);
  }
  let tip = genesis;
  for (let block = next.get(genesis); block !== undefined; block = next.get(block)) tip = block;
  return tip;
}

export function treeOf(run: Run): Tree {
  const reached = run.blocks.map((): number | undefined => undefined);
  for (const event of run.events) {
    if (event.kind !== "tip" && event.kind !== "blockRefused" && event.kind !== "stale") continue;
    for (let block: BlockNumber | null = event.block; block !== null; block = run.blocks[block].previous) {
      if (reached[block] !== undefined || run.blocks[block].miner === event.who) break;
      reached[block] = event.at;
    }
  }
  const fates = fatesOf(run);
  return { fates, rows: rowsOf(run.blocks, fates), reached };
}

/** Each branch gets the free row that is nearest to the main chain. */
function rowsOf(blocks: ByBlock<Block>, fates: ByBlock<Fate>): ByBlock<number> {
  const rows = blocks.map(() => 0);
  const children = new Map<BlockNumber, BlockNumber[]>();
  const branches: BlockNumber[] = [];
  blocks.forEach(({ previous }, number) => {
    if (fates[number] === "main" || previous === null) return;
    const siblings = children.get(previous) ?? [];
    children.set(previous, [...siblings, number]);
    if (fates[previous] === "main" || siblings.length > 0) branches.push(number);
  });
  branches.sort((one, other) => blocks[one].height - blocks[other].height || one - other);
  const usedUntil = new Map<number, number>();
  for (const first of branches) {
    const branch = [first];
    for (let next = children.get(first); next; next = children.get(next[0])) branch.push(next[0]);
    const step = fates[first] === "refused" ? -1 : 1;
    let row = step;
    while ((usedUntil.get(row) ?? -1) >= blocks[first].height) row += step;
    usedUntil.set(row, blocks[first].height + branch.length - 1);
    for (const block of branch) rows[block] = row;
  }
  return rows;
}

/** What each block is that is known at this moment. */
export function standingsAt(
  run: Run,
  moment: Moment,
  tree: Tree,
  followers: Map<BlockNumber, number>,
): Map<BlockNumber, Standing> {
  const standings = new Map<BlockNumber, Standing>();
  const main = new Set(chainTo(run.blocks, mainTip(run.blocks, followers)));
  const isSecret = (block: BlockNumber): boolean => block !== genesis && (tree.reached[block] ?? Infinity) > moment.at;
  const followedAt = new Map<number, number>();
  for (const block of followers.keys()) {
    const { height } = run.blocks[block];
    if (!isSecret(block) && !moment.refusedBlocks.has(block)) followedAt.set(height, (followedAt.get(height) ?? 0) + 1);
  }
  for (const block of moment.known) {
    if (isSecret(block)) standings.set(block, "secret");
    else if (main.has(block) && followedAt.get(run.blocks[block].height) === 1) standings.set(block, "main");
    else if (moment.refusedBlocks.has(block)) standings.set(block, "refused");
    else standings.set(block, followers.has(block) ? "rival" : "stale");
  }
  return standings;
}
