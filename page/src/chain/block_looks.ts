// SPDX-License-Identifier: Apache-2.0
// How a block looks, wherever it is drawn as a box. Its colour names its branch, dashes mean secret, and grey means stale.
import type { BlockNumber } from "#messages/run";
import { colourOf } from "../branches";
import { amountText, type Run } from "../moment";
import { genesis, type ByBlock } from "../numbers";
import type { Standings } from "../standings";
import { counted } from "../texts";
import { totalOf } from "./owners";

type Scene = Standings & { run: Run; names: ByBlock<string> };

/** The classes of the box. */
export function lookOf({ names, standings }: Scene, block: BlockNumber): string {
  const standing = standings.get(block);
  if (standing === "stale" || standing === "refused") return standing;
  return standing === "secret" ? `${colourOf(names[block])} secret` : colourOf(names[block]);
}

export function finderOf(run: Run, block: BlockNumber): string {
  const { miner } = run.blocks[block];
  if (block === genesis) return "genesis";
  return miner === null ? "" : run.world.participants[miner].name;
}

export function remarkOn({ run, standings, followers }: Scene, number: BlockNumber): string {
  const block = run.blocks[number];
  if (number === genesis) return `${amountText(totalOf(block.created)).replace(/\.00$/, "")} BZT`;
  switch (standings.get(number)) {
    case "rival":
      return `followed by ${followers.get(number) ?? 0}`;
    case "secret":
      return "only its finder";
    case "refused":
      return "✕ refused";
    case "stale":
      return "stale";
    default:
      return counted(block.payments.length, "payment");
  }
}
