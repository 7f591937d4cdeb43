// SPDX-License-Identifier: Apache-2.0
import { chainTo, type Run } from "./moment";
import { genesis } from "./numbers";
import type { BlockNumber, ByBlock } from "./protocol";

/** What becomes of a block in the end, as far as the run is known: this keeps its colour the same all the time. */
export type Fate = "main" | "stale" | "refused";

const known = new WeakMap<Run, ByBlock<Fate>>();

/** The tip that most participants have at the end of what is known. */
function lastTip(run: Run): BlockNumber {
  const tips = run.world.participants.map(() => genesis);
  for (const event of run.events) {
    if (event.kind === "tip") tips[event.who] = event.block;
  }
  const holders = new Map<BlockNumber, number>();
  for (const tip of tips) holders.set(tip, (holders.get(tip) ?? 0) + 1);
  const isBetter = (one: BlockNumber, other: BlockNumber): boolean => {
    const difference = (holders.get(one) ?? 0) - (holders.get(other) ?? 0);
    return difference !== 0 ? difference > 0 : run.blocks[one].height > run.blocks[other].height;
  };
  return Array.from(holders.keys()).reduce((best, tip) => (isBetter(tip, best) ? tip : best));
}

/** The fate of each block of the run. */
export function fatesOf(run: Run): ByBlock<Fate> {
  const before = known.get(run);
  if (before) return before;
  const fates = run.blocks.map((): Fate => "stale");
  for (const event of run.events) {
    if (event.kind === "blockRefused") fates[event.block] = "refused";
  }
  for (const block of chainTo(run.blocks, lastTip(run))) fates[block] = "main";
  known.set(run, fates);
  return fates;
}
