// SPDX-License-Identifier: Apache-2.0
// Paying: first through the bank, then without one.
import { useState, type ReactNode } from "react";
import type { Ledger, OwnPayment, Status } from "#messages/class";
import { localAmount, plural, t } from "../../language/language";
import { rich } from "../../language/rich";
import { amountText } from "../../moment";
import { ignoreRepeatedClick } from "../../single_click";
import { failureText } from "../wording";
import { watchedPayment } from "./news";
import { AmountField, Classmate, Line, Name, nobody, useActing, type ScreenProps } from "./parts";

const paymentsListed = 12;

function PayForm(props: ScreenProps & { isAtBank: boolean }): ReactNode {
  const [to, setTo] = useState(nobody);
  const [amount, setAmount] = useState(localAmount("1.00"));
  const [fee, setFee] = useState(localAmount("0.01"));
  const [act, alert] = useActing(props);
  const { isAtBank, view } = props;
  return (
    <form
      className="card"
      onClickCapture={ignoreRepeatedClick}
      onSubmit={(event) => {
        event.preventDefault();
        if (act(isAtBank ? { kind: "bank", to, amount } : { kind: "pay", to, amount, fee })) setTo(nobody);
      }}
    >
      <h2>{t("Pay")}</h2>
      <Classmate {...props} label={t("to")} seat={to} choose={setTo} />
      <AmountField label={t("amount in BZT")} text={amount} change={setAmount} />
      {!isAtBank && <AmountField label={t("fee for the miner")} text={fee} change={setFee} />}
      <button type="submit" className="primary">
        {isAtBank ? t("Ask the bank to pay") : t("Sign with my key and send")}
      </button>
      {alert ??
        (isAtBank && view.bankRefusal !== "" && (
          <p role="alert" className="impossible">
            {failureText({ what: view.bankRefusal, advice: "", phrases: view.bankRefusalPhrases })}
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
  const values = { amount: amountText(amount), name: <Name {...props} seat={other} /> };
  if (other === props.self) return rich("your coin of {amount}, back to you", values);
  return isOut ? rich("{amount} to {name}", values) : rich("{amount} from {name}", values);
}

export function BankScreen(props: ScreenProps): ReactNode {
  const { bank } = props.status;
  if (!bank) return null;
  return (
    <>
      <Balance source={t("The bank says that you have")} amount={bank.balance}>
        {bank.isFrozen ? <strong className="impossible">{t("The bank has frozen your account.")}</strong> : t("Only the bank has the list. You cannot check it.")}
      </Balance>
      <PayForm {...props} isAtBank />
      {bank.payments.length > 0 && (
        <ul className="card lines" aria-label={t("Your payments")}>
          {[...bank.payments].reverse().map(({ from, to, amount }, index) => (
            <Line key={index} left={titleOf(props, { amount, isOut: from === props.self, other: from === props.self ? to : from })}>
              <span className="soft">{t("says the bank")}</span>
            </Line>
          ))}
        </ul>
      )}
    </>
  );
}

/** `spread` says how many phones have the payment. */
function Standing({ confirmations, waits, spread }: OwnPayment & { spread?: Pick<Status, "heard" | "present"> }): ReactNode {
  if (confirmations > 0) return <span className="verdict">✓ {plural("{count} confirmation", "{count} confirmations", confirmations)}</span>;
  if (!waits) return <span className="verdict refused">✕ {t("not in your chain")}</span>;
  if (!spread?.heard) return <span className="soft">{t("in no block yet")}</span>;
  const { heard, present } = spread;
  return <span className="soft">{plural("in no block yet; {count} of {present} has it", "in no block yet; {count} of {present} have it", heard, { present })}</span>;
}

/** The payment that matters in the last task. It has a line also while there is none, so nothing below it moves. */
export function NewestPayment(props: ScreenProps): ReactNode {
  const payment = watchedPayment(props.ledger.payments.filter(({ other }) => other !== props.self), props.status);
  return (
    <ul className="lines" aria-label={t("Your newest payment")}>
      <Line left={payment ? titleOf(props, payment) : t("You have no payment yet.")}>{payment && <Standing {...payment} />}</Line>
    </ul>
  );
}

/** The money that is not in the figure. */
function notesOf({ balance, payable, immature, coming }: Ledger): string {
  const leaving = balance - immature - payable;
  const notes = [
    coming > 0 && t("{amount} more wait for a block.", { amount: amountText(coming) }),
    immature > 0 && t("{amount} are rewards, too new to spend.", { amount: amountText(immature) }),
    leaving > 0 && t("{amount} are leaving.", { amount: amountText(leaving) }),
  ];
  return notes.filter(Boolean).join(" ") || t("A payment costs its amount and its fee.");
}

export function WalletScreen(props: ScreenProps): ReactNode {
  const { ledger, status, view } = props;
  const lastPaid = ledger.payments.find(({ isOut }) => isOut);
  return (
    <>
      <Balance source={t("Your own ledger says that you can pay")} amount={ledger.payable}>
        {notesOf(ledger)}
      </Balance>
      <PayForm {...props} isAtBank={false} />
      {ledger.payments.length > 0 && (
        <ul className="card lines" aria-label={t("Your payments")}>
          {ledger.payments.slice(0, paymentsListed).map((payment) => (
            <Line key={payment.id} left={titleOf(props, payment)}>
              <Standing {...payment} spread={payment === lastPaid ? status : undefined} />
            </Line>
          ))}
        </ul>
      )}
      <p className="soft small key">
        {rich("Your public key begins with {key}.", { key: <code>{view.key.slice(0, 4)}</code> })}
      </p>
    </>
  );
}
