// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Run } from "../../../moment";
import type { ParticipantNumber } from "../../../protocol";
import { counted } from "../../../texts";
import { commonChain, minersOf } from "../facts/chains";
import { cutOf, type Cut } from "../facts/cut";
import { isCut } from "../facts/hints";
import { BlockRow, Crowd, Figure, Lane, Names, type PictureProps, type Tile } from "./parts";

const looks = ["first", "second"];

function wordsOf(run: Run, { stage, sides, waiting, gone }: Cut): { title: string; note: ReactNode } {
  const undone = sides.flatMap(({ blocks, isUndone }) => (isUndone ? blocks : []));
  const hasBlocks = sides.some(({ blocks }) => blocks.length > 0);
  if (stage === "cut") return { title: hasBlocks ? "Two networks, two ledgers" : "The network is cut in two", note: "No side hears what the other one pays or mines." };
  if (stage === "tied")
    return { title: "Healed, but both ledgers stay", note: "Both are equally long, so each phone keeps its own. The next block decides." };
  if (stage === "healing") return { title: "Healed: the longer ledger spreads", note: "Each phone checks it, and then drops its own blocks." };
  if (undone.length === 0) return { title: "Healed, and no block is undone", note: "The sides had no rival blocks. Cut again, and let both mine." };
  const note = (
    <>
      <Names run={run} students={minersOf(run, undone)} /> lost the reward.
      {waiting.length > 0 && ` Back in the mempool: ${counted(waiting.length, "payment")}.`}
      {gone.length > 0 && ` Gone: ${counted(gone.length, "payment")}.`}
    </>
  );
  return { title: `Healed: the longer ledger undid ${counted(undone.length, "block")}`, note };
}

/** The fifth task: the ledger of each side, and who follows which. */
export function CutPicture(props: PictureProps): ReactNode {
  const { run, wall } = props;
  const cut = cutOf(props, isCut(wall.state));
  if (!cut)
    return (
      <Figure title="One network, one ledger" note="What happens when one half no longer hears the other?">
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
          title={side === 0 ? `Blue: +${blocks.length}` : `Orange: +${blocks.length}`}
          detail={isUndone ? "undone" : students.length > 0 ? counted(students.length, "student") : ""}
        />
      ))}
      <Crowd {...props} tileOf={tileOf} isGrouped />
    </Figure>
  );
}
