// SPDX-License-Identifier: Apache-2.0
// Part 1: three cheats of a bank, which nobody stops: it alters the past, pays twice, and freezes somebody's money.
import type { ReactNode } from "react";
import type { Action, Choice } from "#messages/run";
import { t } from "../../language/language";
import { amountText } from "../../moment";
import { MainButton } from "../controls";
import { Face, type Mood } from "../drawings/face";
import { Actor, Thing } from "../drawings/things";
import { amountAdvice, AmountField, changedAmount, LedgerLine, typedAmount } from "../pictures/ledger";
import type { Answers, Part, StepProps } from "../step";
import { Task } from "../task";
import { alice, bezants, bob, carol, dave, erin, frank, grace, heidi, ivan, type Line, lineOf, nameOf, personIn, quietClassroom, slot, you } from "../world";
import { doubleSpend, paymentTo } from "./double_spend";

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

const linesOf = ({ run }: StepProps): Line[] => Array.from(run.payments.keys(), (payment) => lineOf(run, payment));

/** The line that the student changes. */
const yours = 2;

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

const forgedAmount = (answers: Answers): number | null => changedAmount(answers.bank, `${payments[yours][2]}`);

function AlterThePast(props: StepProps): ReactNode {
  const { answers, answer, give } = props;
  const lines = linesOf(props);
  const isChanged = forgedAmount(answers) !== null;
  const typed = answer ?? lines[yours].amount;
  return (
    <Task
      title={t("You are the bank")}
      text={typedAmount(typed) === null ? amountAdvice : t("Everybody's money is only a list of payments: the ledger. You keep it. Change what Erin paid you.")}
      hint={t("Click the amount in the box, and type a larger one.")}
      reply={isChanged && { title: t("You altered the past"), text: t("The change leaves no trace. Erin cannot prove it, because only the bank has the ledger.") }}
      picture={
        <AtTheBank person={<Face who={erin} mood={isChanged ? "angry" : "calm"} />}>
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

/** The answer is the number of moves: the student pays Grace, is refused at Ivan's, and overrules that as the bank. */
const movesIn = ({ guest }: Answers): number => ["1", "2", "3"].indexOf(guest ?? "") + 1;

const guestMoves = [
  { title: t("Now be a customer"), text: t("You have 10 bezants (BZT) at the bank. A bicycle costs 8."), button: t("Pay Grace") },
  { title: t("Try to pay twice"), text: t("You have Grace's bicycle. Now pay Ivan with the same money. That is double spending."), button: t("Pay Ivan too") },
  { title: t("The bank stops you at once"), text: t("Its one ledger says which payment came first. But what if the bank itself cheats?"), button: t("Pay Ivan as the bank") },
];

function PayTwice(props: StepProps): ReactNode {
  const moves = movesIn(props.answers);
  const { button, ...task } = guestMoves[Math.min(moves, 2)];
  const advance = (): void => props.give(`${moves + 1}`);
  const sales = [
    { seller: grace, isOrdered: moves >= 1, isPaid: moves === 1 || moves === 2, isDelivered: moves >= 1 },
    { seller: ivan, isOrdered: moves >= 2, isPaid: moves === 3, isDelivered: moves === 3 },
  ];
  const moodOf = ({ isPaid, isDelivered }: (typeof sales)[number]): Mood => (isPaid ? "glad" : isDelivered ? "angry" : "calm");
  return (
    <Task
      {...task}
      hint={t("Press “{button}”.", { button })}
      advance={advance}
      reply={moves === 3 && { title: t("Nobody stops the bank"), text: t("You erased your payment to Grace, and paid Ivan. You have both bicycles, and Grace has nothing.") }}
      picture={
        <AtTheBank
          person={
            <>
              <Face who={you} mood={moves === 2 ? "sad" : "sly"} />
              <div className="bicycles">{sales.map(({ seller, isDelivered }) => isDelivered && <Thing key={seller} name="bicycle" />)}</div>
            </>
          }
        >
          {sales.map((sale) => (
            <div key={sale.seller} className="sale">
              {sale.isOrdered ? <LedgerLine line={lineOf(props.run, paymentTo(props.run, sale.seller))} state={sale.isPaid ? "written" : "refused"} /> : <p className="ledger-line">{nameOf(sale.seller)}</p>}
              <p className={sale.isDelivered ? "stock sold" : "stock"}>
                <Face who={sale.seller} mood={moodOf(sale)} /> <Thing name="bicycle" />
              </p>
            </div>
          ))}
        </AtTheBank>
      }
    >
      {moves < 3 && <MainButton label={button} press={advance} />}
    </Task>
  );
}

const customers = [alice, carol, frank];

/** Whose money the student freezes, at the bank and later among the ten. */
export const frozenOf = (answers: Answers): (typeof customers)[number] => personIn(answers.freeze, customers, alice);

function Freeze(props: StepProps): ReactNode {
  const { answers, answer, give } = props;
  const frozen = answer === undefined ? null : frozenOf(answers);
  return (
    <Task
      title={t("Freeze somebody's money")}
      text={t("You are the bank again, and three customers want to pay. Whose payments do you refuse?")}
      hint={t("Choose any name. A bank needs no reason.")}
      reply={frozen !== null && { title: t("{name} can never pay", { name: nameOf(frozen) }), text: t("A bank can alter the past, pay twice, and freeze money. Nobody can stop it. Can ten people do without a bank?") }}
      picture={
        <AtTheBank person={<Face who={frozen ?? you} mood={frozen === null ? "sly" : "sad"} />}>
          {linesOf(props).map((line) => customers.some((who) => who === line.payer) && <LedgerLine key={line.payer} line={line} state={frozen === null ? "pending" : line.payer === frozen ? "refused" : "written"} />)}
        </AtTheBank>
      }
    >
      {frozen === null &&
        customers.map((who) => (
          <button key={who} type="button" translate="no" onClick={() => give(`${who}`)}>
            {nameOf(who)}
          </button>
        ))}
    </Task>
  );
}

function forgery(answers: Answers): string | false {
  const amount = forgedAmount(answers);
  return amount !== null && t("Forged {amount} BZT", { amount: amountText(amount) });
}

export const bank: Part = {
  title: t("A bank"),
  steps: [
    { name: "bank", choice: threeBlocks, example: "200", View: AlterThePast, deed: forgery, badge: { thing: "bank" } },
    { name: "guest", choice: () => doubleSpend({}), View: PayTwice, deed: (answers) => movesIn(answers) === 3 && t("Nobody stops the bank") },
    { name: "freeze", choice: threeBlocks, example: `${alice}`, View: Freeze, deed: ({ freeze }) => freeze !== undefined && t("Freeze somebody's money") },
  ],
};
