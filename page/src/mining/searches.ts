// SPDX-License-Identifier: Apache-2.0
// The searches of miners: each tries the nonces of one header, from 0 on.
import type { BlockNumber, ParticipantNumber } from "#messages/run";
import { cached } from "../cached";
import type { EventOf, Run } from "../moment";
import type { ByParticipant } from "../numbers";

export interface Search extends EventOf<"search"> {
  /** When it ends; Infinity if that is not known. */
  end: number;
  /** The block that it finds, if it finds one. */
  block: BlockNumber | null;
}

/** Of each participant, the first one first. */
export const searchesIn = cached((run: Run): ByParticipant<Search[]> => {
  const searches = run.world.participants.map((): Search[] => []);
  for (const event of run.events) {
    if (event.kind !== "search" && event.kind !== "mined" && event.kind !== "rests" && event.kind !== "stopped") continue;
    const last = searches[event.who].at(-1);
    if (last?.end === Infinity) Object.assign(last, { end: event.at, block: event.kind === "mined" ? event.block : null });
    if (event.kind === "search") searches[event.who].push({ ...event, end: Infinity, block: null });
  }
  // A search that is replaced before it begins has tried nothing.
  return searches.map((list) => list.filter(({ from, end }) => end > from));
});

/** How many nonces the search has tried until this time. */
export function attemptsOf(run: Run, { who, from, end, block }: Search, until: number): number {
  const rate = run.world.hashRate * run.world.participants[who].hashShare;
  const made = Math.max(0, Math.floor((Math.min(until, end) - from) * rate + 1e-6));
  if (block === null) return made;
  return until >= end ? run.blocks[block].nonce + 1 : Math.min(made, run.blocks[block].nonce);
}

/** The searches that a participant has begun before this time. */
export const searchesOf = (run: Run, who: ParticipantNumber, time: number): Search[] =>
  searchesIn(run)[who].filter(({ from }) => from < time);

/** How many nonces all miners together have tried on top of this block, until this time. */
export function attemptsOn(run: Run, previous: BlockNumber, until: number): number {
  const searches = searchesIn(run).flatMap((list) => list.filter((search) => search.previous === previous));
  return searches.reduce((sum, search) => sum + attemptsOf(run, search, until), 0);
}
