// SPDX-License-Identifier: Apache-2.0
// The answer to the question of the lessons: bank, miners and signers side by side, with the student's own results.
import type { ReactNode } from "react";
import { plural, t } from "../language/language";
import { MainButton } from "./controls";
import { Cover } from "./covers";
import { doneIn } from "./deeds";
import { Thing, type ThingName } from "./drawings/things";
import { bank } from "./parts/bank";
import { triesOf, tryNonces } from "./parts/mining";
import { signers } from "./parts/signers";
import { attack, majority, wonPercentOf } from "./race/attack";
import type { Answers } from "./step";

const kinds: [ThingName, string][] = [["bank", t("Bank")], ["pick", t("Miners")], ["key", t("Signers")]];

/** What holds for one kind, and what the student has seen of it, if anything. */
type Cell = [fact: string, own?: string | false];

function rowsOf(answers: Answers): [string, Cell[]][] {
  const [altered, paidTwice, froze] = bank.steps.map((step): Cell => [t("The bank alone"), doneIn(step, answers) && t("You did it")]);
  const lastRace = wonPercentOf(doneIn(majority, answers)?.majority);
  const percent = lastRace ?? wonPercentOf(doneIn(attack, answers)?.attack);
  const tries = triesOf(doneIn(tryNonces, answers)?.nonce);
  const [most, two, cheap] = [t("A majority of the hash rate"), t("2 of the 4 signers"), t("Almost nothing")];
  return [
    [t("Who can alter the past?"), [altered, [most], [t("3 of the 4 signers")]]],
    [t("Who can pay twice?"), [paidTwice, [t("A majority, or a lucky miner"), percent !== undefined && t("You did it with {percent} %", { percent })], [two]]],
    [t("Who can freeze money?"), [froze, [most], [two, doneIn(signers.steps[0], answers) && t("You did it")]]],
    [t("What does it cost?"), [[cheap], [t("A lot of electricity"), tries !== undefined && plural("You tried {count} hash", "You tried {count} hashes", tries)], [cheap]]],
    [t("Who may join and write the ledger?"), [[t("Only the bank")], [t("Anybody, even strangers")], [t("Only named people")]]],
  ];
}

export function End({ answers, goOn }: { answers: Answers; goOn: () => void }): ReactNode {
  const table = (
    <table className="three-ways">
      <thead>
        <tr>
          <td />
          {kinds.map(([thing, name]) => (
            <th key={thing} scope="col">
              <Thing name={thing} /> {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rowsOf(answers).map(([name, cells]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {cells.map(([fact, own], column) => (
              <td key={column}>
                {fact} {own && <mark>{own.replace(" %", "\u00a0%")}</mark>}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
  return (
    <Cover title={t("Why not a bank?")} text={t("A bank can cheat alone. Signers check each other, but somebody must name them. Only mining lets strangers take part.")} picture={table}>
      <MainButton label={t("What you did")} press={goOn} />
    </Cover>
  );
}
