// SPDX-License-Identifier: Apache-2.0
// Names and colours of blocks. Both follow from the order in which blocks were found and from who found them, and not from
// which branch wins.
import type { BlockNumber, ParticipantNumber } from "#messages/run";
import { cached } from "./cached";
import { isAncestor, type Run } from "./moment";
import type { ByBlock } from "./numbers";

const letters = "abcdefghijklmnopqrstuvwxyz";

/** The invalid blocks of a class; none of any other run. Students send dozens, so they get no letter and no place beside the chain. */
export const cheatBlocksOf = cached((run: Run): Set<BlockNumber> => {
  if (run.world.edition === undefined) return new Set();
  return new Set(run.events.flatMap((event) => (event.kind === "cheat" || event.kind === "blockRefused" ? (event.block ?? []) : [])));
});

/**
 * For each height, whether its blocks have letters. They do if they have rivals, if they were found while a participant followed
 * another branch, or if they go on with a lettered branch that nobody else follows yet.
 */
function letteredHeights(run: Run): boolean[] {
  const { blocks, events } = run;
  const cheats = cheatBlocksOf(run);
  const lettered: boolean[] = [];
  for (const { height } of blocks.filter((_, number) => !cheats.has(number))) lettered[height] = height in lettered;
  const tips = new Map<ParticipantNumber, BlockNumber>();
  for (const event of events) {
    if (event.kind === "tip" || event.kind === "started") tips.set(event.who, event.block);
    if (event.kind === "stopped") tips.delete(event.who);
    if (event.kind !== "mined" || cheats.has(event.block)) continue;
    const { height } = blocks[event.block];
    const others = Array.from(new Set(Array.from(tips).flatMap(([who, tip]) => (who === event.who ? [] : [tip]))));
    const isAlone = others.every((tip) => blocks[tip].height < height - 1);
    lettered[height] ||= (isAlone && lettered[height - 1]) || others.some((tip) => !isAncestor(blocks, tip, event.block));
  }
  return lettered;
}

/**
 * All blocks but those of `cheatBlocksOf`, in the order in which they were found, except that the first honest block on a parent
 * precedes an attacker's.
 */
export function honestFirst(run: Run): BlockNumber[] {
  const { blocks, world } = run;
  const all = Array.from(blocks.keys()).filter((number) => !cheatBlocksOf(run).has(number));
  const firstHonest = new Map<BlockNumber | null, BlockNumber>();
  for (const number of all) {
    const { previous, miner } = blocks[number];
    if (miner !== null && !world.participants[miner].isAttacker && !firstHonest.has(previous)) firstHonest.set(previous, number);
  }
  return Array.from(new Set(all.flatMap((number) => [firstHonest.get(blocks[number].previous) ?? number, number])));
}

/**
 * Short names of blocks: "3", or "3a" and "3b" in a fork. The first block on a parent, by `honestFirst`, keeps the parent's
 * letter, until no participant follows another branch.
 */
export const blockNames = cached((run: Run): ByBlock<string> => {
  const { blocks } = run;
  const lettered = letteredHeights(run);
  /** For each height, the first one of the stretch of heights with letters that it is in. */
  const stretches: number[] = [];
  lettered.forEach((_, height) => (stretches[height] = height > 0 && lettered[height - 1] ? stretches[height - 1] : height));
  const begun = new Map<number, number>();
  const heirs = new Map<BlockNumber, string>();
  const taken = new Set<string>();
  const newLetter = (height: number): string => {
    for (let tries = 0; ; tries += 1) {
      const index = begun.get(stretches[height]) ?? 0;
      begun.set(stretches[height], index + 1);
      const letter = tries < letters.length ? letters[index % letters.length] : `-${index}`;
      if (!taken.has(`${height}${letter}`)) return letter;
    }
  };
  const names = blocks.map(({ height }, number) => (cheatBlocksOf(run).has(number) ? `${height}✕` : `${height}`));
  for (const number of honestFirst(run)) {
    const { height, previous } = blocks[number];
    if (previous === null || !lettered[height]) continue;
    const inherited = heirs.get(previous);
    heirs.delete(previous);
    const letter = inherited !== undefined && !taken.has(`${height}${inherited}`) ? inherited : newLetter(height);
    heirs.set(number, letter);
    taken.add(`${height}${letter}`);
    names[number] += letter;
  }
  return names;
});

/** The names of the colours in the style sheet, and of the classes that use them. */
export type Colour = "first" | "second" | "third";

const colours: Colour[] = ["first", "second", "third"];

/** The colour of a block with this name. Blocks without a letter have that of "a". */
export const colourOf = (name: string): Colour => colours[Math.max(0, letters.indexOf(name.slice(-1))) % colours.length];
