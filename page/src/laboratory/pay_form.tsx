// SPDX-License-Identifier: Apache-2.0
import { type FormEvent, type ReactNode, useMemo, useState } from "react";
import { readAmount } from "../texts";
import { amountText } from "../moment";
import { participantNumber } from "../numbers";
import type { ParticipantNumber } from "../protocol";
import type { ViewProps } from "../view";
import { neighboursOf, spendable } from "./actions";

/** A payment by the participant `who`, of no more than it has. */
export function PayForm({ run, moment, act, now, who }: ViewProps & { who: ParticipantNumber }): ReactNode {
  const { participants } = run.world;
  const [payee, setPayee] = useState(() => neighboursOf(run.world, who)[0] ?? participantNumber(who === 0 ? 1 : 0));
  const [text, setText] = useState("1.00");
  const balance = useMemo(() => spendable(run, moment, who), [run, moment, who]);
  const amount = readAmount(text);
  const problem = problemOf(amount, balance, participants[who].name);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (amount !== null && problem === null) act({ kind: "pay", at: now(), participant: who, payee, amount });
  };
  return (
    <form className="laboratory-pay" onSubmit={submit}>
      <label>
        pay
        <select value={payee} onChange={(event) => setPayee(participantNumber(Number(event.target.value)))}>
          {participants.map(({ name }, number) =>
            number === who ? null : (
              <option key={number} value={number} translate="no">
                {name}
              </option>
            ),
          )}
        </select>
      </label>
      <label>
        BZT
        <input
          value={text}
          inputMode="decimal"
          size={6}
          aria-invalid={problem !== null}
          aria-describedby="pay-limit"
          onChange={(event) => setText(event.target.value)}
        />
      </label>
      <button type="submit" className="primary" disabled={problem !== null}>
        Pay
      </button>
      <p id="pay-limit" className={problem === null ? "soft small" : "small impossible"} role="status">
        {problem ?? `${participants[who].name} can spend up to ${amountText(balance)} BZT, fee included.`}
      </p>
    </form>
  );
}

function problemOf(amount: number | null, balance: number, name: string): string | null {
  if (amount === null) return "Enter an amount such as 1.50.";
  if (balance <= 0) return `${name} has nothing to spend at this moment.`;
  if (amount >= balance) return `${name} has only ${amountText(balance)} BZT to spend, and must pay a fee, too.`;
  return null;
}
