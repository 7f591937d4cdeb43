// SPDX-License-Identifier: Apache-2.0
// Paying: first through the bank, then without one.
import { useState, type ReactNode } from "react";
import { amountText } from "../../moment";
import { counted, sentence } from "../../texts";
import type { Ledger, OwnPayment } from "../protocol";
import { watchedPayment } from "./news";
import { AmountField, Classmate, Line, Name, nobody, useActing, type ScreenProps } from "./parts";

const paymentsListed = 12;

function PayForm(props: ScreenProps & { isAtBank: boolean }): ReactNode {
  const [to, setTo] = useState(nobody);
  const [amount, setAmount] = useState("1.00");
  const [fee, setFee] = useState("0.01");
  const [act, alert] = useActing(props);
  const { isAtBank, view } = props;
  return (
    <form
      className="card"
      onSubmit={(event) => {
        event.preventDefault();
        if (act(isAtBank ? { kind: "bank", to, amount } : { kind: "pay", to, amount, fee })) setTo(nobody);
      }}
    >
      <h2>Pay</h2>
      <Classmate {...props} label="to" seat={to} choose={setTo} />
      <AmountField label="amount in BZT" text={amount} change={setAmount} />
      {!isAtBank && <AmountField label="fee for the miner" text={fee} change={setFee} />}
      <button type="submit" className="primary">
        {isAtBank ? "Ask the bank to pay" : "Sign with my key and send"}
      </button>
      {alert ??
        (isAtBank && view.bankRefusal !== "" && (
          <p role="alert" className="impossible">
            {sentence(view.bankRefusal)}
          </p>
        ))}
    </form>
  );
}

function Balance({ source, amount, children }: { source: string; amount: number; children: ReactNode }): ReactNode {
  return (
    <section className="card">
      <h2 className="soft small">{source}</h2>
      <p className="figure">{amountText(amount)} BZT</p>
      <p className="soft small notes">{children}</p>
    </section>
  );
}

function titleOf(props: ScreenProps, { amount, isOut, other }: Pick<OwnPayment, "amount" | "isOut" | "other">): ReactNode {
  if (other === props.self) return `your coin of ${amountText(amount)}, back to you`;
  return (
    <>
      {amountText(amount)} {isOut ? "to" : "from"} <Name {...props} seat={other} />
    </>
  );
}

export function BankScreen(props: ScreenProps): ReactNode {
  const { bank } = props.status;
  if (!bank) return null;
  return (
    <>
      <Balance source="The bank says that you have" amount={bank.balance}>
        {bank.isFrozen ? <strong className="impossible">The bank has frozen your account.</strong> : "Only the bank has the list. You cannot check it."}
      </Balance>
      <PayForm {...props} isAtBank />
      {bank.payments.length > 0 && (
        <ul className="card lines" aria-label="Your payments">
          {[...bank.payments].reverse().map(({ from, to, amount }, index) => (
            <Line key={index} left={titleOf(props, { amount, isOut: from === props.self, other: from === props.self ? to : from })}>
              <span className="soft">says the bank</span>
            </Line>
          ))}
        </ul>
      )}
    </>
  );
}

function Standing({ confirmations, waits, heard }: OwnPayment & { heard: string }): ReactNode {
  if (confirmations > 0) return <span className="verdict">✓ {counted(confirmations, "confirmation")}</span>;
  if (!waits) return <span className="verdict refused">✕ not in your chain</span>;
  return <span className="soft">in no block yet{heard}</span>;
}

/** The payment that matters in the last task. It has a line also while there is none, so nothing below it moves. */
export function NewestPayment(props: ScreenProps): ReactNode {
  const payment = watchedPayment(props.ledger.payments.filter(({ other }) => other !== props.self), props.status);
  return (
    <ul className="lines" aria-label="Your newest payment">
      <Line left={payment ? titleOf(props, payment) : "You have no payment yet."}>{payment && <Standing {...payment} heard="" />}</Line>
    </ul>
  );
}

/** The money that is not in the figure. */
function notesOf({ balance, payable, immature, coming }: Ledger): string {
  const leaving = balance - immature - payable;
  const notes = [
    coming > 0 && `${amountText(coming)} more wait for a block.`,
    immature > 0 && `${amountText(immature)} are rewards, too new to spend.`,
    leaving > 0 && `${amountText(leaving)} are leaving.`,
  ];
  return notes.filter(Boolean).join(" ") || "A payment costs its amount and its fee.";
}

export function WalletScreen(props: ScreenProps): ReactNode {
  const { ledger, status, view } = props;
  const lastPaid = ledger.payments.find(({ isOut }) => isOut);
  return (
    <>
      <Balance source="Your own ledger says that you can pay" amount={ledger.payable}>
        {notesOf(ledger)}
      </Balance>
      <PayForm {...props} isAtBank={false} />
      {ledger.payments.length > 0 && (
        <ul className="card lines" aria-label="Your payments">
          {ledger.payments.slice(0, paymentsListed).map((payment) => (
            <Line key={payment.id} left={titleOf(props, payment)}>
              <Standing {...payment} heard={payment === lastPaid && status.heard > 0 ? `; ${status.heard} of ${status.present} have it` : ""} />
            </Line>
          ))}
        </ul>
      )}
      <p className="soft small key">
        Your public key begins with <code>{view.key.slice(0, 4)}</code>.
      </p>
    </>
  );
}
