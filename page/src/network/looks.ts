// SPDX-License-Identifier: Apache-2.0
// How participants are told apart: by colour and flag together.
import type { BlockNumber } from "#messages/run";
import { type Colour, colourOf } from "../branches";
import { isAncestor, type Moment, type Run } from "../moment";
import type { ByBlock, ByParticipant } from "../numbers";
import { headsAt } from "../standings";

/** The colour of its newest block; or "behind" if others have a block that builds on that one. */
export type Look = Colour | "behind" | "stopped";

export interface Group {
  look: Look;
  tip: BlockNumber;
  participants: number;
}

export interface Looks {
  looks: ByParticipant<Look>;
  /** Participants with the same look and tip. Those that are behind or stopped come last. */
  groups: Group[];
}

const rankOf = ({ look }: Group): number => ["behind", "stopped"].indexOf(look);

export function looksAt(run: Run, moment: Moment, names: ByBlock<string>): Looks {
  const hasStarted = moment.running.includes(true);
  const heads = headsAt(run, moment);
  const lookOn = (tip: BlockNumber): Look =>
    heads.some((head) => head !== tip && isAncestor(run.blocks, tip, head)) ? "behind" : colourOf(names[tip]);
  const groups = new Map<BlockNumber | "stopped", Group>();
  const looks = moment.tips.map((tip, who): Look => {
    const key = hasStarted && !moment.running[who] ? "stopped" : tip;
    const group = groups.get(key) ?? { look: key === "stopped" ? key : lookOn(tip), tip, participants: 0 };
    group.participants += 1;
    groups.set(key, group);
    return group.look;
  });
  return { looks, groups: Array.from(groups.values()).sort((one, other) => rankOf(one) - rankOf(other) || one.tip - other.tip) };
}
