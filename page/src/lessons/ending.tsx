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
  const cheats = bank.steps.filter((step) => doneIn(step, answers)).length;
  const lastRace = wonPercentOf(doneIn(majority, answers)?.majority);
  const tries = triesOf(doneIn(tryNonces, answers)?.nonce);
  const firstRace = wonPercentOf(doneIn(attack, answers)?.attack);
  const won = lastRace ?? (firstRace !== undefined && firstRace > 50 ? firstRace : undefined);
  return [
    [t("Trust"), [[t("one bank")], [t("most mining power")], [t("named people")]]],
    [
      t("Fails if"),
      [
        [t("it cheats"), cheats > 0 && plural("You: {count} cheat", "You: {count} cheats", cheats)],
        [t("big miners cheat"), won !== undefined && t("You: {percent} %", { percent: won })],
        [t("2 of 4 fail"), doneIn(signers.steps[0], answers) && t("You: {count} off", { count: 2 })],
      ],
    ],
    [t("Cost"), [[t("1 entry")], [t("electricity"), tries !== undefined && plural("You: {count} hash", "You: {count} hashes", tries)], [t("3 signatures")]]],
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
            {cells.map(([fact, own]) => (
              <td key={fact}>
                {fact} {own && <mark>{own.replace(" %", "\u00a0%")}</mark>}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
  return (
    <Cover title={t("Why not a bank?")} text={t("Mining is the price of trusting no bank.")} picture={table}>
      <MainButton label={t("What you did")} press={goOn} />
    </Cover>
  );
}
