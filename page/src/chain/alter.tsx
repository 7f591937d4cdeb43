// SPDX-License-Identifier: Apache-2.0
// "Alter history": the visitor forges an old payment, and sees what the real rules say to that.
import { type ReactNode, useState } from "react";
import type { BlockNumber, Effort, PaymentNumber } from "#messages/run";
import { useCalculation } from "../calculation";
import { amountText } from "../moment";
import { standingsAt } from "../standings";
import { readAmount, sentence } from "../texts";
import type { ViewProps } from "../view";
import "./alter.css";
import { AlteredChain } from "./altered_chain";
import { ownerName, partsOf, payerAndPayee } from "./owners";
import { blockWith } from "./sentences";

/** Each also does what those before it do. */
const efforts: { effort: Effort; title: string }[] = [
  { effort: "payment", title: "Change the payment" },
  { effort: "root", title: "and the merkle root" },
  { effort: "work", title: "and mine it again" },
  { effort: "miner", title: "and sign as its miner" },
];

/** On a signed network nobody mines. */
const signedEfforts: typeof efforts = [...efforts.slice(0, 2), { effort: "miner", title: "and sign as its proposer" }];

export function Alter(props: ViewProps): ReactNode {
  const { run, moment, selection, move } = props;
  const { tip } = standingsAt(run, moment);
  const block = selection?.kind === "payment" ? blockWith({ run, tip }, selection.number) : undefined;
  if (selection?.kind === "payment" && block !== undefined)
    return <Forgery key={selection.number} {...props} block={block} tip={tip} payment={selection.number} />;
  return (
    <section className="card message">
      <h2>There is no payment to alter</h2>
      <p>Choose a payment that is in a block at this moment, and press “Alter history”.</p>
      <button type="button" onClick={() => move({ view: "chain" })}>
        Back to the chain
      </button>
    </section>
  );
}

function Forgery(props: ViewProps & { block: BlockNumber; tip: BlockNumber; payment: PaymentNumber }): ReactNode {
  const { run, names, block, tip, payment, effort, move } = props;
  const { outputs } = run.payments[payment];
  const output = Math.max(0, outputs.indexOf(partsOf(run.payments[payment]).paid[0]));
  const original = outputs[output];
  const [text, setText] = useState(() => amountText(original.amount * 10).replaceAll(",", ""));
  const amount = readAmount(text);
  const isChanged = amount !== null && amount !== original.amount;
  const request = isChanged && run.isOver ? { block, tip, payment, output, amount, effort } : null;
  const { answer, failure, isCurrent } = useCalculation(run, "alter", request);
  return (
    <section className="card alteration" aria-label="Alter history">
      <label className="forged-amount">
        In block {names[block]}, {payerAndPayee(run.world, run.payments[payment]).from} paid {ownerName(run.world, original.owner)}{" "}
        {amountText(original.amount)} BZT. Forge:{" "}
        <input value={text} size={8} inputMode="decimal" aria-invalid={!isChanged} onChange={(event) => setText(event.target.value)} />
      </label>
      <div className="efforts" role="radiogroup" aria-label="How far does the forger go?">
        {(run.world.signers > 0 ? signedEfforts : efforts).map((one) => (
          <label key={one.effort} className={one.effort === effort ? "chosen" : ""}>
            <input type="radio" name="effort" checked={one.effort === effort} onChange={() => move({ effort: one.effort })} />
            {one.title}
          </label>
        ))}
      </div>
      <div aria-live="polite" aria-busy={request !== null && !isCurrent}>
        {!isChanged && <p className="impossible">{amount === null ? "Enter an amount such as 12.5." : "Enter another amount than before."}</p>}
        {!run.isOver && <p className="soft">The rules answer as soon as the whole run is simulated.</p>}
        {failure && (
          <p className="impossible">
            {sentence(failure.what)} {sentence(failure.advice)}
          </p>
        )}
        {answer && <AlteredChain {...props} altered={answer} />}
      </div>
      <button type="button" onClick={() => move({ view: "chain" })}>
        Back to the chain
      </button>
    </section>
  );
}
