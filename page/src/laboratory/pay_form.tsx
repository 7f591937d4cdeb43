// SPDX-License-Identifier: Apache-2.0
import { type FormEvent, type ReactNode, useState } from "react";
import type { ParticipantNumber } from "#messages/run";
import { readAmount, sentence } from "../texts";
import { participantNumber } from "../numbers";
import type { ViewProps } from "../view";
import { nearest } from "./nearest";

/** A payment by the participant `who`, of no more than the run allows. A real node tells no limit before it is asked. */
export function PayForm({ run, moment, act, now, who }: ViewProps & { who: ParticipantNumber }): ReactNode {
  const { participants } = run.world;
  const [payee, setPayee] = useState(() => nearest(run.world, who, 2).at(1) ?? participantNumber(who === 0 ? 1 : 0));
  const [text, setText] = useState("1.00");
  const possible = moment.possible[who];
  const amount = readAmount(text);
  const isPossible = amount !== null && amount <= (possible?.payable ?? Infinity);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (isPossible) act({ kind: "pay", at: now(), participant: who, payee, amount });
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
          aria-invalid={!isPossible}
          aria-describedby="pay-limit"
          onChange={(event) => setText(event.target.value)}
        />
      </label>
      <button type="submit" className="primary" disabled={!isPossible}>
        Pay
      </button>
      <p id="pay-limit" className={isPossible ? "soft small" : "small impossible"} role="status">
        {amount === null ? "Enter an amount such as 1.50." : sentence(possible?.limit ?? "")}
      </p>
    </form>
  );
}
