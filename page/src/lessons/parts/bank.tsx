// SPDX-License-Identifier: Apache-2.0
// Part 1: a bank keeps the ledger, and changes it.
import type { ReactNode } from "react";
import { localAmount, t } from "../../language/language";
import { amountText } from "../../moment";
import type { Action, Choice } from "../../protocol";
import { Face } from "../drawings/face";
import { Actor, Thing } from "../drawings/things";
import { amountAdvice, AmountField, changedAmount, LedgerLine, lineText, typedAmount } from "../pictures/ledger";
import type { Answers, Part, StepProps } from "../step";
import { Prediction, Task } from "../task";
import { alice, bezants, bob, carol, dave, erin, frank, grace, heidi, ivan, lineOf, quietClassroom, slot, you } from "../world";

const payments = [[alice, bob, 3], [carol, dave, 1.5], [erin, you, 2], [bob, grace, 4.2], [frank, ivan, 2.5], [heidi, alice, 1.8]] as const;

/** Three blocks of two payments each. */
export const threeBlocks = (): Choice =>
  quietClassroom(
    payments.flatMap(([participant, payee, amount], index): Action[] => {
      const at = slot(index >> 1) + 5 * (index % 2);
      const pay: Action = { kind: "pay", at, participant, payee, amount: Math.round(bezants(amount)) };
      return index % 2 === 0 ? [pay] : [pay, { kind: "mine", at: at + 5, participant }];
    }),
  );

const linesOf = ({ run }: StepProps): ReturnType<typeof lineOf>[] => Array.from(run.payments.keys(), (payment) => lineOf(run, payment));

/** The lines that the student and the bank change. */
const [yours, banks] = [2, 3];

/** The ledger between the bank and a person. */
function AtTheBank({ person, children }: { person: ReactNode; children: ReactNode }): ReactNode {
  return (
    <div className="trio">
      <Actor>
        <Thing name="bank" />
      </Actor>
      <div className="sheet">{children}</div>
      <Actor>{person}</Actor>
    </div>
  );
}

function BeTheBank(props: StepProps): ReactNode {
  const { answer, give } = props;
  const lines = linesOf(props);
  const isChanged = changedAmount(answer, lines[yours].amount) !== null;
  const typed = answer ?? lines[yours].amount;
  return (
    <Task
      title={t("You are the bank")}
      text={typedAmount(typed) === null ? amountAdvice : t("Everybody's money is only a list of payments: the ledger. You keep it. Change what Erin paid you.")}
      hint={t("Click the amount in the box, and type a larger one.")}
      reply={isChanged && { title: t("That was easy"), text: t("The change leaves no trace. Take a good look at the whole list before you go on.") }}
      picture={
        <AtTheBank person={<Face who={you} mood={isChanged ? "glad" : "sly"} />}>
          {lines.map((line, index) => (
            <LedgerLine key={index} line={line}>
              {index === yours ? <AmountField value={typed} change={give} /> : undefined}
            </LedgerLine>
          ))}
        </AtTheBank>
      }
    />
  );
}

function SpotTheChange(props: StepProps): ReactNode {
  const lines = linesOf(props);
  const own = changedAmount(props.answers.bank, lines[yours].amount);
  const forged = localAmount("2.40");
  const amounts = new Map([[banks, forged], [yours, own === null ? lines[yours].amount : amountText(own)]]);
  return (
    <Prediction
      {...props}
      title={t("Could you tell?")}
      text={t("Now you are a customer. Overnight the bank has changed another amount. Which one?")}
      hint={t("Nothing in the list can tell you. Guess.")}
      options={[1, banks, 5].map((index) => lineText(lines[index]))}
      right={1}
      truth={{ text: t("Bob paid Grace {amount}, not {forged}. But you could not prove it: only the bank has the ledger. You must trust the bank.", { amount: lines[banks].amount, forged }) }}
      picture={
        <AtTheBank person={<Face who={grace} mood={props.answer === undefined ? "unsure" : "angry"} />}>
          {lines.map((line, index) => (
            <LedgerLine key={index} line={line}>
              {index === banks && props.answer !== undefined ? (
                <>
                  <del>{line.amount}</del> <mark>{forged}</mark>
                </>
              ) : (
                amounts.get(index)
              )}
            </LedgerLine>
          ))}
        </AtTheBank>
      }
    />
  );
}

function deed(answers: Answers): string | false {
  const amount = changedAmount(answers.bank, `${payments[yours][2]}`);
  return amount !== null && t("Forged {amount} BZT", { amount: amountText(amount) });
}

export const bank: Part = {
  title: t("A bank"),
  steps: [
    { name: "bank", choice: threeBlocks, example: "200", View: BeTheBank, badge: { thing: "bank", deed } },
    { name: "spot", choice: threeBlocks, View: SpotTheChange },
  ],
};
