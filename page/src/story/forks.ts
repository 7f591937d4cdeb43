// SPDX-License-Identifier: Apache-2.0
// How a fork arose.
import type { BlockNumber, ParticipantNumber } from "#messages/run";
import { cached } from "../cached";
import { ownerName } from "../chain/owners";
import { arrivalsOf } from "../chain/spread";
import { Replay, type Run } from "../moment";
import { genesis, type ByBlock } from "../numbers";
import { delayText } from "../texts";
import { groupsOf } from "./reach";

/** The first block of each of two branches, in the order in which they were found. */
export function rootsOf(run: Run, one: BlockNumber, other: BlockNumber): [BlockNumber, BlockNumber] {
  const parentOf = (block: BlockNumber): BlockNumber => run.blocks[block].previous ?? genesis;
  while (parentOf(one) !== parentOf(other)) {
    if (run.blocks[one].height > run.blocks[other].height) one = parentOf(one);
    else other = parentOf(other);
  }
  return one < other ? [one, other] : [other, one];
}

const memoryOf = cached((run: Run) => ({ replay: new Replay(run), causes: new Map<string, string>() }));

function causeOf(run: Run, names: ByBlock<string>, first: BlockNumber, miners: ParticipantNumber[], times: number[]): string {
  const [finder, rival] = miners.map((who) => ownerName(run.world, who));
  const { replay } = memoryOf(run);
  const arrivals = arrivalsOf(run, { kind: "block", number: first }, replay.eventsUntil(times[1]));
  if (arrivals.some(({ who }) => who === miners[1])) return `although ${rival} had seen block ${names[first]}`;
  const areApart = (at: number): boolean => !groupsOf(replay.at(at)).some((group) => miners.every((who) => group.includes(who)));
  if (areApart(times[1])) return "while the two could not reach each other";
  const isSent = run.transfers.some(({ what, number, leaves }) => what === "block" && number === first && leaves <= times[1]);
  if (!isSent && run.world.participants[miners[0]].isAttacker) return `while only ${finder} had block ${names[first]}`;
  return `before block ${names[first]} had reached ${rival}`;
}

/** Who found the first blocks of two branches, and why the second did not build on the first. Empty if one was not mined. */
export function originOf(run: Run, names: ByBlock<string>, one: BlockNumber, other: BlockNumber): string {
  const roots = rootsOf(run, one, other);
  const [first, second] = roots.map((block) => run.blocks[block]);
  if (first.miner === null || second.miner === null) return "";
  const miners = [first.miner, second.miner];
  const times = [first.found ?? 0, second.found ?? 0];
  const { causes } = memoryOf(run);
  const cause = causes.get(roots.join()) ?? causeOf(run, names, roots[0], miners, times);
  causes.set(roots.join(), cause);
  const [finder, rival] = miners.map((who) => ownerName(run.world, who));
  return `${finder} found block ${names[roots[0]]}. ${rival} found block ${names[roots[1]]} ${delayText(times[1] - times[0])} later, ${cause}.`;
}
