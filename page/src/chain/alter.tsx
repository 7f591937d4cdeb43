// SPDX-License-Identifier: Apache-2.0
// "Alter history": the visitor forges an old payment, and sees what the real rules say to that.
import { type FormEvent, type ReactNode, useState } from "react";
import { amountText } from "../moment";
import { ask, failureOf } from "../program";
import type { Alteration, Altered, BlockNumber, Failure, PaymentNumber } from "../protocol";
import type { ViewProps } from "../view";
import "./alter.css";
import { AlteredChain } from "./altered_chain";
import { Dialog } from "./dialog";
import { ownerName, partsOf, payerAndPayee } from "./owners";
import { readAmount } from "./texts";

interface Props extends ViewProps {
  block: BlockNumber;
  payment: PaymentNumber;
  close: () => void;
}

type Effort = Alteration["effort"];

const efforts: { effort: Effort; title: string; meaning: string }[] = [
  { effort: "payment", title: "Change the payment", meaning: "and nothing else" },
  { effort: "root", title: "Hide it in the header", meaning: "also write the new merkle root" },
  { effort: "work", title: "Mine the block again", meaning: "also find a new proof of work" },
];

export function Alter(props: Props): ReactNode {
  const { run, names, block, payment, close } = props;
  const { inputs, outputs } = run.payments[payment];
  const { from, to } = payerAndPayee(run.world, run.payments[payment]);
  const [output, setOutput] = useState(() => Math.max(0, outputs.indexOf(partsOf(run.payments[payment]).paid[0])));
  const [text, setText] = useState(() => amountText(outputs[output].amount * 10).replaceAll(",", ""));
  const [effort, setEffort] = useState<Effort>("payment");
  const [altered, setAltered] = useState<Altered | null>(null);
  const [failure, setFailure] = useState<Failure | null>(null);
  const [isAsking, setAsking] = useState(false);
  const amount = readAmount(text);
  const isChanged = amount !== null && amount !== outputs[output].amount;

  const alter = async (chosen: Effort): Promise<void> => {
    if (!isChanged) return;
    setAsking(true);
    setFailure(null);
    const body: Alteration = { run: run.number, block, payment, output, amount, effort: chosen };
    try {
      setAltered(await ask<Altered>("api/alter", body));
    } catch (error) {
      setAltered(null);
      setFailure(failureOf(error));
    } finally {
      setAsking(false);
    }
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    void alter(effort);
  };
  const choose = (chosen: Effort): void => {
    setEffort(chosen);
    if (altered) void alter(chosen);
  };
  const change = (set: () => void): void => {
    set();
    setAltered(null);
  };

  return (
    <Dialog title="Alter history" close={close}>
      <p>
        {from} paid {to} in block {names[block]}. Everybody has a copy of this block. Change the payment in one copy,
        and see whether the others believe it.
      </p>
      <form className="alter" onSubmit={submit}>
        <label>
          who gets the money
          <select value={output} onChange={(event) => change(() => setOutput(Number(event.target.value)))}>
            {outputs.map((coin, index) => (
              <option key={index} value={index}>
                {ownerName(run.world, coin.owner)}: {amountText(coin.amount)} BZT
                {coin.owner === inputs[0]?.owner ? " (change)" : ""}
              </option>
            ))}
          </select>
        </label>
        <label>
          new amount in BZT
          <input
            value={text}
            inputMode="decimal"
            aria-invalid={!isChanged}
            onChange={(event) => change(() => setText(event.target.value))}
          />
        </label>
        <fieldset>
          <legend>How far does the forger go?</legend>
          {efforts.map((one) => (
            <label key={one.effort} className={one.effort === effort ? "chosen" : ""}>
              <input type="radio" name="effort" checked={one.effort === effort} onChange={() => choose(one.effort)} />
              <b>{one.title}</b>
              <span>{one.meaning}</span>
            </label>
          ))}
        </fieldset>
        <button type="submit" className="primary" disabled={!isChanged || isAsking}>
          Alter it
        </button>
        {!isChanged && (
          <p className="note">
            {amount === null ? "Enter an amount such as 12.5." : "Enter another amount than before."}
          </p>
        )}
      </form>
      <div aria-live="polite">
        {failure && (
          <p className="failure">
            <b>{failure.what}</b> {failure.advice}
          </p>
        )}
        {altered && <AlteredChain {...props} altered={altered} />}
      </div>
    </Dialog>
  );
}
