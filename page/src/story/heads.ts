// SPDX-License-Identifier: Apache-2.0
import type { Moment, Run } from "../moment";
import type { BlockNumber } from "../protocol";
import { isAncestor } from "./topics";

/**
 * The last blocks of the branches that honest participants follow, the longest branch first. More than one is a fork.
 * A participant who has not yet heard of the newest block follows no branch of its own.
 */
export function headsAt(run: Run, moment: Moment): BlockNumber[] {
  const { participants } = run.world;
  const tips = new Set(moment.tips.filter((_, who) => moment.running[who] && !participants[who].isAttacker));
  const sorted = Array.from(tips).sort(
    (one, other) => run.blocks[other].height - run.blocks[one].height || one - other,
  );
  const heads: BlockNumber[] = [];
  for (const tip of sorted) {
    if (!heads.some((head) => isAncestor(run.blocks, tip, head))) heads.push(tip);
  }
  return heads;
}
