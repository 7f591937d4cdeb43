// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useMemo, useState } from "react";
import { amountText, chainTo } from "../moment";
import type { BlockNumber, PaymentNumber } from "../protocol";
import { Alter } from "./alter";
import { listed, partsOf, payerAndPayee, shortened, totalOf } from "./owners";
import { findingOf, ruleOf } from "./rules";
import { SpreadList } from "./spread_list";
import { counted } from "./texts";
import type { DetailsProps } from "./tree";

interface Props extends DetailsProps {
  number: PaymentNumber;
}

export function PaymentDetails(props: Props): ReactNode {
  const { run, number, moment, names, select, start, tip } = props;
  const [isAltering, setAltering] = useState(false);
  const payment = run.payments[number];
  const { from, to } = payerAndPayee(run.world, payment);
  const { paid, change } = partsOf(payment);
  const inBlock = useMemo(
    () => chainTo(run.blocks, tip).find((block) => run.blocks[block].payments.includes(number)),
    [run.blocks, tip, number],
  );
  const waiting = moment.pools.filter((pool) => pool.has(number)).length;
  const refusal = moment.refusedPayments.get(number);
  return (
    <>
      <section className="card">
        <h2>
          {from} pays {to} {amountText(totalOf(paid))} BZT
        </h2>
        <p>{stateOf(props, inBlock, waiting)}</p>
        {inBlock !== undefined && (
          <p className="buttons">
            <button type="button" onClick={() => select({ kind: "block", number: inBlock })}>
              Show block {names[inBlock]}
            </button>
            {start.kind === "simulation" && (
              <button type="button" onClick={() => setAltering(true)}>
                Alter history
              </button>
            )}
          </p>
        )}
      </section>
      <section className="card chain-details" aria-label="Details of the payment">
        {refusal && (
          <section>
            <h3>Refused by {refusersOf(props)}</h3>
            <div className="why">
              <b>{ruleOf(refusal.rule).title}.</b> {ruleOf(refusal.rule).meaning}
              <p>{findingOf(refusal.detail)}</p>
              <code>{refusal.rule}</code>
            </div>
          </section>
        )}
        <dl className="values">
          <dt>amount</dt>
          <dd>{amountText(totalOf(paid))} BZT</dd>
          <dt>fee</dt>
          <dd>{amountText(payment.fee)} BZT, for the miner</dd>
          <dt>change</dt>
          <dd>
            {amountText(change)} BZT, back to {from}
          </dd>
          <dt>spends</dt>
          <dd>
            {counted(payment.inputs.length, "coin")} worth {amountText(totalOf(payment.inputs))} BZT
          </dd>
          <dt>payment id</dt>
          <dd>
            <code title={payment.id}>{shortened(payment.id)}</code>
          </dd>
        </dl>
        <SpreadList {...props} what="payment" number={number} />
      </section>
      {isAltering && inBlock !== undefined && (
        <Alter {...props} block={inBlock} payment={number} close={() => setAltering(false)} />
      )}
    </>
  );
}

function refusersOf({ run, moment, number }: Props): string {
  const by = Array.from(moment.refusedPayments.get(number)?.by ?? [], (who) => run.world.participants[who].name);
  return by.length > 4 ? `${by.length} participants` : listed(by);
}

function stateOf({ run, names, tip }: Props, inBlock: BlockNumber | undefined, waiting: number): string {
  if (inBlock !== undefined) {
    const confirmations = run.blocks[tip].height - run.blocks[inBlock].height + 1;
    return `It is in block ${names[inBlock]} and has ${counted(confirmations, "confirmation")}.`;
  }
  if (waiting === 0) return "At this moment it is in no pool and not on the main chain.";
  return `It waits for a block, in the ${waiting === 1 ? "pool" : "pools"} of ${counted(waiting, "participant")}.`;
}
