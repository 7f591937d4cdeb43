// SPDX-License-Identifier: Apache-2.0
// Where each block stands in the picture of the chain.
import type { BlockNumber } from "#messages/run";
import { cheatBlocksOf, honestFirst } from "../branches";
import type { Run } from "../moment";
import type { Standings } from "../standings";
import type { ByBlock } from "../numbers";
import type { ViewProps } from "../view";

/** What the tree and the details beside it are given. */
export type DetailsProps = ViewProps & Standings;

/**
 * The row of each block. The first block on a parent, by `honestFirst`, stays in the parent's row, whether it wins or not. Each
 * other one begins a branch in the highest row that is free. The cheats of a class share a row, since at most one is drawn.
 */
export function rowsOf(run: Run): ByBlock<number> {
  const { blocks } = run;
  const next = new Map<BlockNumber, BlockNumber>();
  const branches: BlockNumber[] = [];
  for (const number of honestFirst(run)) {
    const { previous } = blocks[number];
    if (previous === null || next.has(previous)) branches.push(number);
    else next.set(previous, number);
  }
  branches.sort((one, other) => blocks[one].height - blocks[other].height || one - other);
  const rows = blocks.map(() => 0);
  /** The last height that each row has. A free column after it keeps branches apart. */
  const usedUntil: number[] = [];
  for (const first of branches) {
    const free = usedUntil.findIndex((last) => last < blocks[first].height - 1);
    const row = free < 0 ? usedUntil.length : free;
    for (let block: BlockNumber | undefined = first; block !== undefined; block = next.get(block)) {
      rows[block] = row;
      usedUntil[row] = blocks[block].height;
    }
  }
  for (const block of cheatBlocksOf(run)) rows[block] = usedUntil.length;
  return rows;
}

/** The known blocks, without the cheats of a class that are not selected. */
export function drawnBlocks({ run, standings, selection }: Pick<DetailsProps, "run" | "standings" | "selection">): BlockNumber[] {
  const cheats = cheatBlocksOf(run);
  return Array.from(standings.keys()).filter((block) => !cheats.has(block) || (selection?.kind === "block" && selection.number === block));
}

/** Forks further back than so many blocks do not decide what the picture shows. */
const recent = 12;

/** The height of the last block before the branches that are open, or before the stale one that is selected. */
export function forkBase({ run, standings, selection }: DetailsProps, newest: number): number | null {
  let lowest = Infinity;
  for (const [block, standing] of standings) {
    const isSelected = standing === "stale" && selection?.kind === "block" && selection.number === block;
    if (standing !== "rival" && standing !== "secret" && !isSelected) continue;
    let base: BlockNumber | null = block;
    if (run.blocks[block].height < newest - recent) continue;
    while (base !== null && standings.get(base) === standing) base = run.blocks[base].previous;
    lowest = Math.min(lowest, base === null ? 0 : run.blocks[base].height);
  }
  return lowest === Infinity ? null : lowest;
}
