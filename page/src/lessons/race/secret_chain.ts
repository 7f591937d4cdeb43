// SPDX-License-Identifier: Apache-2.0
// The run behind a secret chain. The student cuts the only link, and signs one coin over twice. Publishing mends the link.
import type { Action, Block, Choice, ParticipantNumber } from "#messages/run";
import type { Run } from "../../moment";
import { alice, bezants, dave, grace, quietClassroom, slot, you } from "../world";

export const keeper = grace;
export const price = 8;

/** When the move of this number begins, in seconds. The longest race fits into the hour that `workload.spread_time` allows. */
export const turnAt = (number: number): number => slot(1) + 8 * number;

/**
 * These miners find a block each, whose hash begins with so many zeros. Unless the student then publishes a longer chain, the
 * others mine on until theirs is longer.
 */
export function secretChain(miners: ParticipantNumber[], isPublished: boolean, zeros = 1, seed = 1): Choice {
  const lead = 2 * miners.filter((who) => who === you).length - miners.length;
  const link = { participant: you, neighbour: dave };
  const mend = { kind: "reconnect", ...link } as const;
  const mine = (participant: ParticipantNumber) => ({ kind: "mine", participant }) as const;
  const overtake = Array.from({ length: isPublished && lead > 0 ? 0 : lead + 1 }, () => mine(alice));
  const moves = [...miners.map(mine), ...(isPublished ? [mend, ...overtake] : [...overtake, mend])];
  const payments = [keeper, you].map((payee): Action => ({ kind: "hand", at: slot(0) + 5, participant: you, payee, amount: bezants(price), owner: you }));
  // The mended link has a slot in which to connect.
  const timed = moves.map((move, index) => ({ ...move, at: turnAt(index) + (index > moves.indexOf(mend) ? slot(1) : 0) }));
  // At this hash rate a lone miner needs 0.25 s on average, so each block has spread before the next turn.
  return quietClassroom([{ kind: "disconnect", at: slot(0), ...link }, ...payments, ...timed], 16 ** zeros, 40 * 16 ** zeros, seed);
}

/** Both chains after so many blocks of such a run. */
export function chainsOf(run: Run, blocks: number): { own: Block[]; theirs: Block[] } {
  const found = Array.from(run.blocks).slice(1, blocks + 1);
  return { own: found.filter(({ miner }) => miner === you), theirs: found.filter(({ miner }) => miner !== you) };
}
