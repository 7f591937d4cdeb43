// SPDX-License-Identifier: Apache-2.0
// Where each block stands in the picture of the chain, and what has become of it.
import { type Fate, fatesOf } from "../fates";
import { type Moment, type Run, chainTo } from "../moment";
import type { Block } from "../protocol";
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
  fates: Fate[];
  /** Row 0 is the main chain at the end. Refused blocks are above it, other branches below. */
  rows: number[];
  /** When each block first reached a participant other than its finder. */
  reached: (number | undefined)[];
}

/** What the details beside the tree are given. */
export interface DetailsProps extends ViewProps {
  /** End of the main chain. */
  tip: number;
  standings: Map<number, Standing>;
  followers: Map<number, number>;
}

/** How many participants have each block in their best chain. */
export function followersOf(blocks: Block[], tips: number[]): Map<number, number> {
  const byTip = new Map<number, number>();
  for (const tip of tips) byTip.set(tip, (byTip.get(tip) ?? 0) + 1);
  const followers = new Map<number, number>();
  for (const [tip, count] of byTip) {
    for (let block: number | null = tip; block !== null; block = blocks[block].previous) {
      followers.set(block, (followers.get(block) ?? 0) + count);
    }
  }
  return followers;
}

/** The end of the main chain: at each fork it goes where most participants are. */
export function mainTip(blocks: Block[], followers: Map<number, number>): number {
  const next = new Map<number, number>();
  for (const [block, count] of followers) {
    const { previous } = blocks[block];
    if (previous === null) continue;
    const rival = next.get(previous);
    const rivals = rival === undefined ? 0 : (followers.get(rival) ?? 0);
    if (rival === undefined || count > rivals || (count === rivals && block < rival)) next.set(previous, block);
  }
  let tip = 0;
  for (let block = next.get(0); block !== undefined; block = next.get(block)) tip = block;
  return tip;
}

export function treeOf(run: Run): Tree {
  const reached = new Array<number | undefined>(run.blocks.length).fill(undefined);
  for (const event of run.events) {
    if (event.kind !== "tip" && event.kind !== "blockRefused" && event.kind !== "stale") continue;
    for (let block: number | null = event.block; block !== null; block = run.blocks[block].previous) {
      if (reached[block] !== undefined || run.blocks[block].miner === event.who) break;
      reached[block] = event.at;
    }
  }
  const fates = fatesOf(run);
  return { fates, rows: rowsOf(run.blocks, fates), reached };
}

/** Each branch gets the free row that is nearest to the main chain. */
function rowsOf(blocks: Block[], fates: Fate[]): number[] {
  const rows = new Array<number>(blocks.length).fill(0);
  const children = new Map<number, number[]>();
  const branches: number[] = [];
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
  followers: Map<number, number>,
): Map<number, Standing> {
  const standings = new Map<number, Standing>();
  const main = new Set(chainTo(run.blocks, mainTip(run.blocks, followers)));
  const isSecret = (block: number): boolean => block !== 0 && (tree.reached[block] ?? Infinity) > moment.at;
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
