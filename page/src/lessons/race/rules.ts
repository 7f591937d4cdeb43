// SPDX-License-Identifier: Apache-2.0
// The race between the student's secret chain and the public one: who finds each block, who wins, and the odds.
import type { ParticipantNumber } from "#messages/run";
import { others, you } from "../world";

export interface Terms {
  /** The student's share of the hash rate. */
  percent: number;
  /** The shop delivers when the public chain has so many blocks. */
  confirmations: number;
}

/** The lengths of both chains. Both begin at 0. */
export interface Score {
  own: number;
  theirs: number;
}

export interface Race extends Terms {
  seed: number;
  /** How many blocks both sides have found. */
  blocks: number;
  end?: "published" | "abandoned";
}

/** A race ends after so many blocks at the latest. */
export const mostBlocks = 200;

/** A number from 0 to below 1 that depends only on seed and index. */
function luckOf(seed: number, index: number): number {
  let bits = seed;
  for (let round = 0; round < 4; round += 1) bits = Math.imul((bits ^ (bits >>> 15)) + index + 1, 0x9e3779b1);
  return (bits >>> 0) / 2 ** 32;
}

/** Who finds each block. With the same seed, a larger share only turns blocks of the others into the student's. */
export function minersOf({ percent, seed, blocks }: Race): ParticipantNumber[] {
  return Array.from({ length: blocks }, (_, index) => {
    const luck = 100 * luckOf(seed, index);
    return luck < percent ? you : others[Math.floor((luck % 1) * others.length)];
  });
}

export function scoreOf(race: Race): Score {
  const own = minersOf(race).filter((who) => who === you).length;
  return { own, theirs: race.blocks - own };
}

/** Whether publishing now gives the student both bicycle and coin. */
export const canWin = ({ confirmations }: Terms, { own, theirs }: Score): boolean => theirs >= confirmations && own > theirs;

export type Outcome = "won" | "early" | "tied" | "short" | "abandoned";

/** Undefined while the race goes on. */
export function outcomeOf(race: Race): Outcome | undefined {
  if (race.end !== "published") return race.end;
  const score = scoreOf(race);
  if (score.own > score.theirs) return canWin(race, score) ? "won" : "early";
  return score.own === score.theirs ? "tied" : "short";
}

/** Whether a cheat wins who never gives up, and publishes as soon as that wins, within `blocks`. */
export function isWinnable(terms: Terms, seed: number, blocks = mostBlocks): boolean {
  const score = { own: 0, theirs: 0 };
  return minersOf({ ...terms, seed, blocks }).some((who) => {
    score[who === you ? "own" : "theirs"] += 1;
    return canWin(terms, score);
  });
}

/** The exact chance that such a cheat wins from this score. It works back from the last block, in at most 20,000 steps. */
export function chanceOf(terms: Terms, { own, theirs }: Score = { own: 0, theirs: 0 }): number {
  // After `more` further blocks, by how many of them are the student's.
  const chances = new Float64Array(mostBlocks + 2);
  for (let more = mostBlocks - own - theirs; more >= 0; more -= 1) {
    for (let found = 0; found <= more; found += 1) {
      const isWon = canWin(terms, { own: own + found, theirs: theirs + more - found });
      chances[found] = isWon ? 1 : chances[found] + (terms.percent / 100) * (chances[found + 1] - chances[found]);
    }
  }
  return chances[0];
}
