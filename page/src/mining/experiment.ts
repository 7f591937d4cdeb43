// SPDX-License-Identifier: Apache-2.0
// The runs that measure what a difficulty does.
import type { Choice, World } from "#messages/run";
import { without, withSetting } from "../laboratory/settings";

export const key = "network.hashes_per_block";
export const seeds = 20;
export const blocks = 100;
/** The mean times between blocks that are offered, in seconds. */
const [fastest, slowest] = [0.35, 45];

/** The run's own difficulty, and round ones at which forks go from common to rare. */
export function difficultiesOf({ hashRate, hashesPerBlock }: World): { all: number[]; own: number } {
  // A target has few digits, so it does not give exactly the number that it was made from.
  const own = Math.round(Number(hashesPerBlock.toPrecision(4)));
  const round = Array.from({ length: 30 }, (_, index) => (index % 2 === 0 ? 1 : 3) * 10 ** Math.floor(index / 2));
  const offered = round.filter((hashes) => hashes / hashRate >= fastest && hashes / hashRate <= slowest);
  return { all: Array.from(new Set([...offered, own])).sort((one, other) => one - other), own };
}

/** The same network with this difficulty, in which all mine honestly all the time, and nobody pays. */
export function experimentOf(choice: Choice, hashes: number): Choice {
  const kept = without(choice.settings, (name) => name.startsWith("attack.") || name.startsWith("workload."));
  const workload = ["kind=stream", `blocks=${blocks}`, "duration=0s", "payments_per_1000_seconds=0"].map((setting) => `workload.${setting}`);
  return { ...choice, actions: [], seeds, settings: [...withSetting(kept, key, `${hashes}`), "network.schedule=fixed", "attack.kind=none", ...workload] };
}
