// SPDX-License-Identifier: Apache-2.0
// The visitor signs a payment, changes it, and sees the check fail.
import { type ReactNode, useState } from "react";
import type { HandPayment, ParticipantNumber } from "#messages/run";
import { useCalculation } from "../calculation";
import { partsOf } from "../chain/owners";
import { amountText } from "../moment";
import { participantNumber } from "../numbers";
import { readAmount, sentence } from "../texts";
import type { ViewProps } from "../view";
import "./by_hand.css";

/** The payment that the visitor follows, or else one between the first two participants. */
function exampleOf({ run, followed }: ViewProps): HandPayment {
  const { payer, paid } = followed?.kind === "payment" ? partsOf(run.payments[followed.number]) : { payer: null, paid: [] };
  const payee = paid.at(0)?.owner;
  if (typeof payer === "number" && typeof payee === "number") return { payer, payee, amount: paid[0].amount };
  return { payer: participantNumber(0), payee: participantNumber(Math.min(1, run.world.participants.length - 1)), amount: 150_000_000 };
}

export function SignatureView(props: ViewProps): ReactNode {
  const { run } = props;
  const { participants } = run.world;
  const example = exampleOf(props);
  const [payer, setPayer] = useState(example.payer);
  const [payee, setPayee] = useState(example.payee);
  const [signer, setSigner] = useState(example.payer);
  const [typed, setTyped] = useState(amountText(example.amount).replaceAll(",", ""));
  /** What was signed last, and what the visitor has made of its signature. */
  const [signed, setSigned] = useState({ ...example, signer });
  const [edited, setEdited] = useState<string | null>(null);
  const signing = useCalculation(run, "sign", signed);
  const amount = readAmount(typed);
  const signature = edited ?? signing.answer?.signature ?? "";
  const digits = signature.replace(/\s/g, "");
  const isWhole = /^[0-9a-f]{128}$/i.test(digits);
  const check = useCalculation(run, "verify", amount !== null && isWhole ? { payer, payee, amount, signature: digits } : null);
  const failure = signing.failure ?? check.failure;

  const choice = (label: string, value: ParticipantNumber, set: (who: ParticipantNumber) => void): ReactNode => (
    <select aria-label={label} value={value} onChange={({ target }) => set(participantNumber(Number(target.value)))}>
      {participants.map(({ name }, number) => (
        <option key={number} value={number} translate="no">
          {name}
        </option>
      ))}
    </select>
  );
  const sign = (): void => {
    if (amount !== null) setSigned({ payer, payee, signer, amount });
    setEdited(null);
  };
  const verdict = (): [string, string] => {
    if (failure) return ["refused", `${sentence(failure.what)} ${sentence(failure.advice)}`];
    if (amount === null) return ["refused", "Enter an amount such as 1.50."];
    if (!isWhole && (edited !== null || signing.answer)) return ["refused", "✕ A signature has 128 digits from 0 to 9 and a to f."];
    if (!check.answer) return ["", "…"];
    const key = `this payment and ${participants[payer].name}'s public key`;
    return check.answer.fits ? ["", `✓ The signature fits ${key}.`] : ["refused", `✕ The signature does not fit ${key}.`];
  };
  const [look, text] = verdict();
  return (
    <section className="card by-hand">
      <p className="fields">
        {choice("Payer", payer, setPayer)} pays {choice("Payee", payee, setPayee)}
        <input aria-label="Amount" aria-invalid={amount === null} size={5} inputMode="decimal" value={typed} onChange={({ target }) => setTyped(target.value)} />
        BZT
      </p>
      <p className="fields">
        <button type="button" className="primary" disabled={amount === null} onClick={sign}>
          Sign
        </button>
        with the secret key of {choice("Signer", signer, setSigner)}
      </p>
      <textarea aria-label="Signature" className="signature-digits" translate="no" value={signature} spellCheck={false} onChange={({ target }) => setEdited(target.value)} />
      <p role="status" className={`verdict ${look}`} aria-busy={!signing.isCurrent || (isWhole && !check.isCurrent)}>
        {text}
      </p>
      {check.answer && (
        <dl className="values">
          <dt>signed hash</dt>
          <dd>
            <code>{check.answer.message}</code>
          </dd>
          <dt>public key</dt>
          <dd>
            <code>{check.answer.publicKey}</code>
          </dd>
        </dl>
      )}
      <p className="soft small">
        Change the amount, the payee or a digit of the signature, or sign with another key. Bezant's own code signs and checks
        (Ed25519), with the keys of this run. The payment spends the payer's first coin, and is not sent.
      </p>
    </section>
  );
}
