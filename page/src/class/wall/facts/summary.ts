// SPDX-License-Identifier: Apache-2.0
// What a class has done, in numbers.
import { chainTo } from "../../../moment";
import { commonChain, minersOf, paymentsOf, presentIn, type Scene } from "./chains";
import { attemptsOf } from "./cheats";
import { isTakenBack, publicationsOf } from "./race";

export interface Summary {
  /** Of the common chain, without the genesis block. */
  payments: number;
  blocks: number;
  miners: number;
  cheats: number;
  /** Blocks that were in somebody's chain, and are on a shorter branch than the common chain. */
  undone: number;
  takenBack: number;
  /** The number of different longest chains among those who are here. Above 1 the class is in a tie. */
  longest: number;
}

export function summaryOf(scene: Scene): Summary {
  const { run } = scene;
  const chain = commonChain(scene);
  const tips = new Set(run.events.flatMap((event) => (event.kind === "tip" && run.blocks[event.block].height < chain.length - 1 ? [event.block] : [])));
  const followed = new Set(Array.from(tips).flatMap((tip) => chainTo(run.blocks, tip)));
  const followedNow = presentIn(scene.moment).map((who) => scene.moment.tips[who]);
  const height = Math.max(...followedNow.map((tip) => run.blocks[tip].height));
  return {
    longest: new Set(followedNow.filter((tip) => run.blocks[tip].height === height)).size,
    payments: paymentsOf(run, chain).length,
    blocks: chain.length - 1,
    miners: new Set(minersOf(run, chain)).size,
    cheats: attemptsOf(run).length,
    undone: Array.from(followed).filter((block) => chain[run.blocks[block].height] !== block).length,
    takenBack: publicationsOf(scene).filter(isTakenBack).length,
  };
}
