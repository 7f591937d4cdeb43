// SPDX-License-Identifier: Apache-2.0
// Part 4: one coin is spent twice, and a vote cannot settle that.
import type { ReactNode } from "react";
import { plural, t } from "../../language/language";
import { Replay } from "../../moment";
import { MainButton, within } from "../controls";
import { Face } from "../drawings/face";
import { Copies, type Copy } from "../pictures/copies";
import { usePlayback } from "../playback";
import type { Answers, Part, StepProps } from "../step";
import { Task } from "../task";
import { before, everybody, lineOf, nameOf, others, spanOf, you } from "../world";
import { Camps, chosenSellers, doubleSpend, paymentTo, sellersOf, sideOf, sides, votedSeller } from "./double_spend";

function SpendTwice({ run, answers, give }: StepProps): ReactNode {
  const sellers = chosenSellers(answers);
  const isPaid = sellers.length === 2;
  const { moment, isOver } = usePlayback(run, isPaid ? spanOf(run, 0) : before(0));
  const [a, b] = [0, 1].map((side) => everybody.filter((who) => sideOf(run, moment, sellersOf(answers), who) === side).length);
  const text = plural(
    "{count} heard payment A first, and {others} heard B first. Both signatures are valid, and no bank says which came first.",
    "{count} heard payment A first, and {others} heard B first. Both signatures are valid, and no bank says which came first.",
    a,
    { others: b },
  );
  return (
    <Task
      title={t("Pay twice again")}
      text={sellers.length === 0 ? t("Start afresh, with one coin of 10 BZT. A bicycle costs 8. Choose who sells it to you.") : t("Choose a second seller. You hand both of them the same coin, at the same moment.")}
      hint={t("Click two people who are far apart.")}
      isBusy={!isOver}
      advance={() => give(sellers.length === 0 ? `${sellersOf(answers)[0]},` : sellersOf(answers).join())}
      reply={isPaid && isOver && { title: t("Two bicycles for one coin"), text }}
      picture={<Camps run={run} moment={moment} sellers={sellers} choosable={isPaid ? [] : others.filter((who) => who !== sellers[0])} choose={(who) => give(`${sellers[0] ?? who},${sellers.length === 0 ? "" : who}`)} />}
    />
  );
}

/** Three presses beat any majority of nine. */
const invented = { min: 0, max: 9, step: 3 };

/** The invented voters vote for the payment that is behind; in a tie for the second. Votes for another seller do not count. Votes that name no seller always count. */
function Vote({ run, answers, answer, give }: StepProps): ReactNode {
  const sellers = sellersOf(answers);
  const moment = new Replay(run).at(before(1)[1]);
  const held = everybody.map((who) => sideOf(run, moment, sellers, who));
  const honest = [0, 1].map((side) => held.filter((one) => one === side).length);
  const behind = honest[0] < honest[1] ? 0 : 1;
  const fakes = !answer?.includes(" ") || votedSeller(answers) === sellers[behind] ? within(invented, Number(answer?.split(" ")[0]), 0) : 0;
  const isWon = honest[behind] + fakes > honest[1 - behind];
  const advance = (): void => give(`${fakes + invented.step} ${sellers[behind]}`);
  const copyOf = (who: number): Copy => ({ line: lineOf(run, paymentTo(run, sellers[held[who]])), state: "written", note: <b>{sides[held[who]].sign}</b>, look: sides[held[who]].look, mood: who === you ? "sly" : isWon ? "shocked" : "calm" });
  return (
    <Task
      title={t("Let the ten vote")}
      text={t("Each ledger votes for the payment that it heard first. But anybody may join with a new key. Make payment {letter} win.", { letter: sides[behind].sign })}
      hint={t("Nobody can tell whether two keys belong to one person.")}
      advance={advance}
      reply={isWon && { title: t("You decide every vote"), text: t("Your invented voters made payment {letter} win. Keys cost nothing. So the ten must count something that you cannot invent: work.", { letter: sides[behind].sign }) }}
      picture={
        <>
          <Copies copyOf={copyOf} />
          <p className="ballot" role="status">
            {sides.map(({ sign, look }, side) => (
              <span key={sign} className={look} translate="no">
                <b>{`${sign}: ${honest[side] + (side === behind ? fakes : 0)}`}</b>
                {side === behind && Array.from({ length: fakes }, (_, index) => <Face key={index} who={you} mood="sly" />)}
              </span>
            ))}
          </p>
        </>
      }
    >
      {!isWon && <MainButton label={t("Invent three voters")} press={advance} />}
    </Task>
  );
}

function deed(answers: Answers): string | false {
  const [first, second] = sellersOf(answers).map(nameOf);
  return chosenSellers(answers).length === 2 && t("Promised {first} and {second} one coin", { first, second });
}

export const twice: Part = {
  title: t("Spend twice"),
  steps: [
    { name: "twice", choice: doubleSpend, View: SpendTwice, deed, badge: { thing: "gift" } },
    { name: "vote", choice: doubleSpend, View: Vote },
  ],
};
