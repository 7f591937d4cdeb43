// SPDX-License-Identifier: Apache-2.0
// The two ledgers of a cut network, and what the healing has made of them.
import type { BlockNumber, Event, FaultKind, ParticipantNumber, PaymentNumber } from "#messages/run";
import { chainTo, isAncestor } from "../../../moment";
import { groupsOf } from "../../../story/reach";
import { branchesOf, fatesIn, followersOf, paymentsOf, sceneBefore, tipOf, type Scene } from "./chains";

export interface Side {
  /** During the cut those who are on this side; after it those who follow its blocks. */
  students: ParticipantNumber[];
  /** Those that the other side did not have. */
  blocks: BlockNumber[];
  isUndone: boolean;
}

export interface Cut {
  /** "tied": healed, and two branches of one height have followers. "healing": the longer one is still on its way. */
  stage: "cut" | "tied" | "healing" | "healed";
  sides: Side[];
  /** Of the payments in undone blocks, those that wait for a block again, and those that nobody has any more. */
  waiting: PaymentNumber[];
  gone: PaymentNumber[];
}

/** The two largest groups, the one with the lowest seat first, so that they keep their colours. */
function sidesIn(scene: Scene): Side[] {
  const groups = groupsOf(scene.moment).slice(0, 2).sort((one, other) => Math.min(...one) - Math.min(...other));
  if (groups.length < 2) return [];
  const branches = branchesOf(scene.run, tipOf(scene, groups[0]), tipOf(scene, groups[1]));
  return groups.map((students, side) => ({ students, blocks: branches[side], isUndone: false }));
}

/** A side after the healing. Its branch may have grown since, and may have lost all followers. */
function later(scene: Scene, { blocks }: Side, healing: Event): Side {
  if (blocks.length === 0) return { students: [], blocks, isUndone: false };
  const { run } = scene;
  const tips = new Set(run.events.slice(run.events.lastIndexOf(healing)).flatMap((event) => (event.kind === "tip" ? [event.block] : [])));
  const isBetter = (tip: BlockNumber, best: BlockNumber): boolean => run.blocks[tip].height > run.blocks[best].height && isAncestor(run.blocks, blocks[0], tip);
  const head = Array.from(tips).reduce((best, tip) => (isBetter(tip, best) ? tip : best), blocks[blocks.length - 1]);
  const students = followersOf(scene, blocks[0]);
  const isUndone = students.length === 0;
  return { students, blocks: chainTo(run.blocks, head).slice(run.blocks[blocks[0]].height), isUndone };
}

const isFault = (event: Event, ...kinds: FaultKind[]): boolean => event.kind === "fault" && kinds.some((kind) => kind === event.fault);

/** The newest cut; null if there was none, or if it has not divided the class. `isCut` says whether the teacher still keeps it. */
export function cutOf(scene: Scene, isCut: boolean): Cut | null {
  const { run } = scene;
  const now = isCut ? sidesIn(scene) : [];
  if (now.length > 0) return { stage: "cut", sides: now, waiting: [], gone: [] };
  const healing = run.events.findLast((event) => isFault(event, "heal", "reconnect", "split", "disconnect"));
  if (!healing || !isFault(healing, "heal", "reconnect")) return null;
  const sides = sidesIn(sceneBefore(run, healing)).map((side) => later(scene, side, healing));
  // With nobody present, as just after a restart, it is not known who follows which side.
  if (sides.length === 0 || !scene.moment.running.includes(true)) return null;
  const isOpen = sides.every(({ students }) => students.length > 0);
  const undone = paymentsOf(run, sides.flatMap(({ blocks, isUndone }) => (isUndone ? blocks : [])));
  const fateOf = fatesIn(scene);
  return {
    stage: !isOpen ? "healed" : sides[0].blocks.length === sides[1].blocks.length ? "tied" : "healing",
    sides,
    waiting: undone.filter((payment) => fateOf(payment) === "waiting"),
    gone: undone.filter((payment) => fateOf(payment) === "gone"),
  };
}
