// SPDX-License-Identifier: Apache-2.0
// How participants are told apart: by colour, ring and flag together.
import { fatesOf } from "../fates";
import type { Moment, Run } from "../moment";
import type { BlockNumber, ByParticipant } from "../protocol";

/** "behind": on the main chain, but others have a newer block already. */
export type Look = "newest" | "behind" | "rival" | "stopped";

export interface Group {
  look: Look;
  tip: BlockNumber;
  participants: number;
}

export interface Looks {
  looks: ByParticipant<Look>;
  /** Participants with the same look and tip; the newest tip first. */
  groups: Group[];
  /** Rival tips in the order in which they were found. Each has its own ring. */
  rivals: BlockNumber[];
}

const order: Look[] = ["newest", "rival", "behind", "stopped"];

export function looksAt(run: Run, moment: Moment): Looks {
  const fates = fatesOf(run);
  const hasStarted = moment.running.includes(true);
  let newest = 0;
  moment.tips.forEach((tip, who) => {
    if (moment.running[who] && fates[tip] === "main") newest = Math.max(newest, run.blocks[tip].height);
  });
  const groups = new Map<string, Group>();
  const looks = moment.tips.map((tip, who): Look => {
    let look: Look = "newest";
    if (hasStarted && !moment.running[who]) look = "stopped";
    else if (fates[tip] !== "main") look = "rival";
    else if (run.blocks[tip].height < newest) look = "behind";
    const name = look === "stopped" ? look : `${look} ${tip}`;
    const group = groups.get(name);
    if (group) group.participants += 1;
    else groups.set(name, { look, tip, participants: 1 });
    return look;
  });
  const sorted = Array.from(groups.values()).sort(
    (one, other) => order.indexOf(one.look) - order.indexOf(other.look) || other.tip - one.tip,
  );
  const rivals = sorted.filter((group) => group.look === "rival").map((group) => group.tip);
  return { looks, groups: sorted, rivals: rivals.sort((one, other) => one - other) };
}
