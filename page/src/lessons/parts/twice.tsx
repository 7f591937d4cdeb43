// SPDX-License-Identifier: Apache-2.0
// Part 4: one coin is spent twice.
import type { ReactNode } from "react";
import { plural, t } from "../../language/language";
import { usePlayback } from "../playback";
import type { Answers, Part, StepProps } from "../step";
import { Prediction, Task } from "../task";
import { before, everybody, grace, ivan, nameOf, others, spanOf } from "../world";
import { Camps, doubleSpend, sellersOf, sideOf } from "./double_spend";

function Buy({ run, answers, answer, give }: StepProps): ReactNode {
  const { moment } = usePlayback(run, before(0));
  const [seller] = sellersOf(answers);
  return (
    <Task
      title={t("Buy a bicycle")}
      text={t("Start afresh, with one coin of 10 BZT. A bicycle costs 8. Choose who sells it to you.")}
      hint={t("Click anybody in the picture.")}
      reply={answer !== undefined && { title: t("Signed, but not sent"), text: t("Your payment to {name} is ready. But a coin is only data. What stops you from signing it over a second time?", { name: nameOf(seller) }) }}
      picture={<Camps run={run} moment={moment} sellers={answer === undefined ? [] : [seller]} choosable={answer === undefined ? others : []} choose={(who) => give(`${who}`)} />}
    />
  );
}

function SpendTwice({ run, answers, answer, give }: StepProps): ReactNode {
  const { moment, isOver } = usePlayback(run, answer === undefined ? before(0) : spanOf(run, 0));
  const sellers = sellersOf(answers);
  const [a, b] = [0, 1].map((side) => everybody.filter((who) => sideOf(run, moment, sellers, who) === side).length);
  const text = plural(
    "{count} heard payment A first, and {others} heard B first. Everybody keeps the first payment, and refuses the second.",
    "{count} heard payment A first, and {others} heard B first. Everybody keeps the first payment, and refuses the second.",
    a,
    { others: b },
  );
  return (
    <Task
      title={t("Spend the same coin again")}
      text={t("That is double spending. Choose a second seller. You hand both payments over at the same moment.")}
      hint={t("Click somebody far from {name}.", { name: nameOf(sellers[0]) })}
      isBusy={!isOver}
      reply={answer !== undefined && isOver && { title: t("The network disagrees"), text }}
      picture={
        <Camps
          run={run}
          moment={moment}
          sellers={answer === undefined ? [sellers[0]] : sellers}
          choosable={answer === undefined ? others.filter((who) => who !== sellers[0]) : []}
          choose={(who) => give(`${who}`)}
        />
      }
    />
  );
}

function WhoIsRight(props: StepProps): ReactNode {
  const { run, answers } = props;
  const { moment } = usePlayback(run, before(1));
  const sellers = sellersOf(answers);
  return (
    <Prediction
      {...props}
      title={t("Who is right?")}
      text={t("Only one seller can have the coin. Whose is it now?")}
      hint={t("Is anything wrong with either payment, taken alone?")}
      options={[...sellers.map((seller) => t("{name}'s", { name: nameOf(seller) })), t("Nobody can tell")]}
      right={2}
      truth={{ text: t("Both signatures are valid. A vote would not help, since you could invent a thousand voters. The network needs something that cannot be faked.") }}
      picture={<Camps run={run} moment={moment} sellers={sellers} />}
    />
  );
}

function deed(answers: Answers): string | false {
  const [first, second] = sellersOf(answers).map(nameOf);
  return answers.twice !== undefined && t("Promised {first} and {second} one coin", { first, second });
}

export const twice: Part = {
  title: t("Spend twice"),
  steps: [
    { name: "buy", choice: doubleSpend, example: `${grace}`, View: Buy },
    { name: "twice", choice: doubleSpend, example: `${ivan}`, View: SpendTwice, badge: { thing: "gift", deed } },
    { name: "right", choice: doubleSpend, View: WhoIsRight },
  ],
};
