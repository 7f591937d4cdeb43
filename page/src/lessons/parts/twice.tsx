// SPDX-License-Identifier: Apache-2.0
// Part 4: one coin is spent twice.
import type { ReactNode } from "react";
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
      title="Buy a bicycle"
      text="Start afresh, with one coin of 10 BZT. A bicycle costs 8. Choose who sells it to you."
      hint="Click anybody in the picture."
      reply={answer !== undefined && { title: "Signed, but not sent", text: `Your payment to ${nameOf(seller)} is ready. But a coin is only data. What stops you from signing it over a second time?` }}
      picture={<Camps run={run} moment={moment} sellers={answer === undefined ? [] : [seller]} choosable={answer === undefined ? others : []} choose={(who) => give(`${who}`)} />}
    />
  );
}

function SpendTwice({ run, answers, answer, give }: StepProps): ReactNode {
  const { moment, isOver } = usePlayback(run, answer === undefined ? before(0) : spanOf(run, 0));
  const sellers = sellersOf(answers);
  const [a, b] = [0, 1].map((side) => everybody.filter((who) => sideOf(run, moment, sellers, who) === side).length);
  return (
    <Task
      title="Spend the same coin again"
      text="That is double spending. Choose a second seller. You hand both payments over at the same moment."
      hint={`Click somebody far from ${nameOf(sellers[0])}.`}
      isBusy={!isOver}
      reply={answer !== undefined && isOver && { title: "The network disagrees", text: `${a} heard payment A first, and ${b} heard B first. Whoever hears both keeps the first, and refuses the second.` }}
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
      title="Who is right?"
      text="Only one seller can have the coin. Whose is it now?"
      hint="Is anything wrong with either payment, taken alone?"
      options={[...sellers.map((seller) => `${nameOf(seller)}'s`), "Nobody can tell"]}
      right={2}
      truth={{ text: "Both signatures are valid. A vote would not help, since you could invent a thousand voters. The network needs something that cannot be faked." }}
      picture={<Camps run={run} moment={moment} sellers={sellers} />}
    />
  );
}

function deed(answers: Answers): string | false {
  const [first, second] = sellersOf(answers).map(nameOf);
  return answers.twice !== undefined && `Promised ${first} and ${second} one coin`;
}

export const twice: Part = {
  title: "Spend twice",
  steps: [
    { name: "buy", choice: doubleSpend, example: `${grace}`, View: Buy },
    { name: "twice", choice: doubleSpend, example: `${ivan}`, View: SpendTwice, badge: { thing: "gift", deed } },
    { name: "right", choice: doubleSpend, View: WhoIsRight },
  ],
};
