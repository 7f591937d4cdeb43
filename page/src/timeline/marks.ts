// SPDX-License-Identifier: Apache-2.0
// Where the time line has marks, in pixels from its beginning.
import type { BlockNumber } from "#messages/run";
import { cheatBlocksOf } from "../branches";
import { ownerName } from "../chain/owners";
import type { Run } from "../moment";
import type { ByBlock } from "../numbers";

export interface BlockMark {
  x: number;
  block: BlockNumber;
  name: string;
  title: string;
  /** Where its label has room; null if it has none. */
  label: "above" | "below" | null;
}

export interface Marks {
  payments: number[];
  blocks: BlockMark[];
  faults: { x: number; title: string }[];
  rounds: { x: number; round: number }[];
}

const leastBetweenPayments = 3;
const leastBetweenBlocks = 3;
const labelCharacterWidth = 8;
const leastBetweenRounds = 84;

/** Keeps those that are at least so far from the one kept before. Expects them in order. */
function apart<Mark>(marks: Mark[], least: number, placeOf: (mark: Mark) => number): Mark[] {
  let last = -Infinity;
  return marks.filter((mark) => {
    if (placeOf(mark) - last < least) return false;
    last = placeOf(mark);
    return true;
  });
}

function blocksOf(run: Run, names: ByBlock<string>, placeOf: (at: number) => number): BlockMark[] {
  const all = run.blocks.flatMap(({ found }, block) => (found === null || cheatBlocksOf(run).has(block) ? [] : [{ x: placeOf(found), block }]));
  const isDense = all.length * leastBetweenBlocks > placeOf(run.now);
  const usedUntil = { above: -Infinity, below: -Infinity };
  const rows = isDense ? (["above"] as const) : (["above", "below"] as const);
  return (isDense ? apart(all, leastBetweenBlocks, ({ x }) => x) : all).map(({ x, block }) => {
    const name = names[block];
    const half = (name.length * labelCharacterWidth + (isDense ? 24 : 4)) / 2;
    const label = rows.find((row) => x - half >= usedUntil[row]) ?? null;
    if (label) usedUntil[label] = x + half;
    const { miner } = run.blocks[block];
    return { x, block, name, title: `Block ${name}${miner === null ? "" : ` by ${ownerName(run.world, miner)}`}`, label };
  });
}

export function marksOf(run: Run, names: ByBlock<string>, width: number): Marks {
  const placeOf = (at: number): number => (run.now > 0 ? (at / run.now) * width : 0);
  const marks: Marks = { payments: [], blocks: blocksOf(run, names, placeOf), faults: [], rounds: [] };
  for (const event of run.events) {
    const x = placeOf(event.at);
    if (event.kind === "paid") marks.payments.push(x);
    else if (event.kind === "fault") marks.faults.push({ x, title: event.detail });
    else if (event.kind === "round") marks.rounds.push({ x, round: event.round });
  }
  return {
    ...marks,
    payments: apart(marks.payments, leastBetweenPayments, (x) => x),
    faults: apart(marks.faults, leastBetweenPayments, ({ x }) => x),
    rounds: apart(marks.rounds, leastBetweenRounds, ({ x }) => x),
  };
}
