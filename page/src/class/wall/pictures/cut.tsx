// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { ParticipantNumber } from "#messages/run";
import { plural, t } from "../../../language/language";
import { richPlural } from "../../../language/rich";
import type { Run } from "../../../moment";
import { commonChain, minersOf } from "../facts/chains";
import { cutOf, type Cut } from "../facts/cut";
import { isCut } from "../facts/hints";
import { BlockRow, Crowd, Figure, Lane, Names, type PictureProps, type Tile } from "./parts";

const looks = ["first", "second"];

function wordsOf(run: Run, { stage, sides, waiting, gone }: Cut): { title: string; note: ReactNode } {
  const undone = sides.flatMap(({ blocks, isUndone }) => (isUndone ? blocks : []));
  const hasBlocks = sides.some(({ blocks }) => blocks.length > 0);
  if (stage === "cut") return { title: hasBlocks ? t("Two networks, two ledgers") : t("The network is cut in two"), note: t("No side hears what the other one pays or mines.") };
  if (stage === "tied")
    return { title: t("Healed, but both ledgers stay"), note: t("Both are equally long, so each phone keeps its own. The next block decides.") };
  if (stage === "healing") return { title: t("Healed: the longer ledger spreads"), note: t("Each phone checks it, and then drops its own blocks.") };
  if (undone.length === 0) return { title: t("Healed, and no block is undone"), note: t("The sides had no rival blocks. Cut again, and let both mine.") };
  const miners = minersOf(run, undone);
  const note = (
    <>
      {richPlural("{names} lost the reward.", "{names} lost the reward.", new Set(miners).size, { names: <Names run={run} students={miners} /> })}{" "}
      {waiting.length > 0 && plural("Back in the mempool: {count} payment.", "Back in the mempool: {count} payments.", waiting.length)}{" "}
      {gone.length > 0 && plural("Gone: {count} payment.", "Gone: {count} payments.", gone.length)}
    </>
  );
  return { title: plural("Healed: the longer ledger undid {count} block", "Healed: the longer ledger undid {count} blocks", undone.length), note };
}

/** The fifth task: the ledger of each side, and who follows which. */
export function CutPicture(props: PictureProps): ReactNode {
  const { run, wall } = props;
  const cut = cutOf(props, isCut(wall.state));
  if (!cut)
    return (
      <Figure title={t("One network, one ledger")} note={t("What happens when one half no longer hears the other?")}>
        <BlockRow run={run} blocks={commonChain(props)} look="first" />
        <Crowd {...props} tileOf={() => ({ look: "first tinted" })} />
      </Figure>
    );
  const longest = Math.max(...cut.sides.map(({ blocks }) => blocks.length));
  const tileOf = (who: ParticipantNumber): Tile => {
    const side = cut.sides.findIndex(({ students }) => students.includes(who));
    return side < 0 ? {} : { look: `${looks[side]} tinted` };
  };
  return (
    <Figure {...wordsOf(run, cut)}>
      {cut.sides.map(({ students, blocks, isUndone }, side) => (
        <Lane
          key={side}
          {...{ run, blocks, longest }}
          look={isUndone ? `${looks[side]} undone` : looks[side]}
          title={side === 0 ? t("Blue: +{blocks}", { blocks: blocks.length }) : t("Orange: +{blocks}", { blocks: blocks.length })}
          detail={isUndone ? t("undone") : students.length > 0 ? plural("{count} student", "{count} students", students.length) : ""}
        />
      ))}
      <Crowd {...props} tileOf={tileOf} isGrouped />
    </Figure>
  );
}
