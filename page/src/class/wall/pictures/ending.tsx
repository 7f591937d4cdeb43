// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import { plural, t } from "../../../language/language";
import { rich, richPlural } from "../../../language/rich";
import { summaryOf } from "../facts/summary";
import { SaveButtons } from "../fields";
import type { PictureProps } from "./parts";

/** After the last task: what this class has done, and what each part shows. */
export function EndingPicture(props: PictureProps): ReactNode {
  const { payments, blocks, miners, cheats, undone, takenBack, longest } = summaryOf(props);
  const students = props.wall.state.students.filter(({ isRemoved }) => !isRemoved).length;
  const nodes = { big: (text: ReactNode) => <b className="count">{text}</b>, miners: plural("{count} miner", "{count} miners", miners) };
  const rows: [deed: ReactNode, lesson: string][] = [
    [
      richPlural("<big>{count}</big> <b>payment confirmed</b>", "<big>{count}</big> <b>payments confirmed</b>", payments, nodes),
      t("A signature replaces the bank's permission."),
    ],
    [
      blocks === 1
        ? rich("<big>1</big> <b>block mined</b>", nodes)
        : richPlural("<big>{count}</big> <b>block by {miners}</b>", "<big>{count}</big> <b>blocks by {miners}</b>", blocks, nodes),
      t("A block is hard to make, and easy to check."),
    ],
    [
      richPlural("<big>{count}</big> <b>cheat tried</b>", "<big>{count}</big> <b>cheats tried</b>", cheats, nodes),
      t("Phones check rules. Blocks decide double spends."),
    ],
    [
      richPlural("<big>{count}</big> <b>block undone</b>", "<big>{count}</big> <b>blocks undone</b>", undone, nodes),
      t("The chain with the most work wins."),
    ],
    [
      richPlural("<big>{count}</big> <b>payment taken back</b>", "<big>{count}</big> <b>payments taken back</b>", takenBack, nodes),
      t("A longer secret chain can undo a payment."),
    ],
  ];
  return (
    <>
      <h2>
        {longest > 1
          ? t("The class ends in a tie. The next block would decide")
          : plural("{count} participant kept a ledger without a bank", "{count} participants kept a ledger without a bank", students)}
      </h2>
      <ul className="tally summary-rows">
        {rows.map(([deed, lesson], index) => (
          <li key={index}>
            {deed} <p>{lesson}</p>
          </li>
        ))}
      </ul>
      <p className="note controls-line">
        <SaveButtons />
      </p>
    </>
  );
}
