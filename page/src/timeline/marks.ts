// SPDX-License-Identifier: Apache-2.0
// Where the time line has marks, in pixels from its beginning.
import { ownerName } from "../chain/owners";
import { fatesOf, type Fate } from "../fates";
import type { Run } from "../moment";
import type { ByBlock } from "../protocol";

export interface BlockMark {
  x: number;
  name: string;
  fate: Fate;
  title: string;
  /** Labels that would overlap are left out. */
  hasLabel: boolean;
}

export interface Marks {
  payments: number[];
  blocks: BlockMark[];
  faults: { x: number; title: string }[];
  rounds: { x: number; round: number }[];
}

const leastBetweenPayments = 3;
const leastBetweenLabels = 20;
const leastBetweenRounds = 72;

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
  const fates = fatesOf(run);
  const lastLabel = { main: -Infinity, other: -Infinity };
  return run.blocks.flatMap(({ found, miner }, number) => {
    if (found === null) return [];
    const x = placeOf(found);
    const row = fates[number] === "main" ? "main" : "other";
    const hasLabel = x - lastLabel[row] >= leastBetweenLabels;
    if (hasLabel) lastLabel[row] = x;
    const by = miner === null ? "" : ` by ${ownerName(run.world, miner)}`;
    const fate = fates[number] === "main" ? "" : `, ${fates[number]}`;
    return [{ x, name: names[number], fate: fates[number], title: `Block ${names[number]}${by}${fate}`, hasLabel }];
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
