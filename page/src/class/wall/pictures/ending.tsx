// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { counted } from "../../../texts";
import { summaryOf } from "../facts/summary";
import { SaveButtons } from "../fields";
import type { PictureProps } from "./parts";

/** After the last task: what this class has done, and what each part shows. */
export function EndingPicture(props: PictureProps): ReactNode {
  const { payments, blocks, miners, cheats, undone, takenBack } = summaryOf(props);
  const students = props.wall.state.students.filter(({ isRemoved }) => !isRemoved).length;
  const rows: [count: number, one: string, many: string, lesson: string][] = [
    [payments, "payment confirmed", "payments confirmed", "A signature replaces the bank's permission."],
    [blocks, "block mined", `blocks by ${counted(miners, "miner")}`, "A block is hard to make, and easy to check."],
    [cheats, "cheat tried", "cheats tried", "Phones check rules. Blocks decide double spends."],
    [undone, "block undone", "blocks undone", "The chain with the most work wins."],
    [takenBack, "payment taken back", "payments taken back", "A longer secret chain can undo a payment."],
  ];
  return (
    <>
      <h2>{counted(students, "participant")} kept a ledger without a bank</h2>
      <ul className="tally summary-rows">
        {rows.map(([count, one, many, lesson]) => (
          <li key={lesson}>
            <b className="count">{count}</b> <b>{count === 1 ? one : many}</b> <p>{lesson}</p>
          </li>
        ))}
      </ul>
      <p className="note controls-line">
        <SaveButtons />
      </p>
    </>
  );
}
