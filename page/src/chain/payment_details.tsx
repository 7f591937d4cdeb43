// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useMemo } from "react";
import type { PaymentNumber } from "#messages/run";
import { amountText } from "../moment";
import { FollowButton } from "../network/following";
import { counted } from "../texts";
import { PathToRoot } from "./merkle_path";
import { listed, partsOf, payerAndPayee, shortened, totalOf, withShortHashes } from "./owners";
import { ruleOf } from "./rules";
import { blockWith, paymentState, paymentTitle } from "./sentences";
import { SpreadList } from "./spread_list";
import type { DetailsProps } from "./tree";

interface Props extends DetailsProps {
  number: PaymentNumber;
}

export function PaymentDetails(props: Props): ReactNode {
  const { run, number, names, select, move, start } = props;
  const payment = run.payments[number];
  const { from } = payerAndPayee(run.world, payment);
  const { paid, change } = partsOf(payment);
  const what = useMemo(() => ({ kind: "payment" as const, number }), [number]);
  const title = useMemo(() => paymentTitle(run, number), [run, number]);
  const inBlock = blockWith(props, number);
  return (
    <>
      <section className="card">
        <h2>{title}</h2>
        <p>{paymentState(props, number)}</p>
        <p className="buttons">
          <FollowButton {...props} what={what} />
          {inBlock !== undefined && (
            <button type="button" onClick={() => select({ kind: "block", number: inBlock })}>
              Show block {names[inBlock]}
            </button>
          )}
          {inBlock !== undefined && start.kind === "simulation" && (
            <button type="button" onClick={() => move({ view: "alter" })}>
              Alter history
            </button>
          )}
        </p>
      </section>
      <section className="card chain-details" aria-label="Details of the payment">
        {inBlock === undefined && <Refusal {...props} />}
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
        {inBlock !== undefined && start.kind === "simulation" && (
          <PathToRoot run={run} block={inBlock} blockName={names[inBlock]} payment={number} />
        )}
        {inBlock !== undefined && <Refusal {...props} />}
        <SpreadList {...props} what={what} />
      </section>
    </>
  );
}

function Refusal({ run, moment, number }: Props): ReactNode {
  const refusal = moment.refusedPayments.get(number);
  if (!refusal) return null;
  const by = Array.from(refusal.by, (who) => run.world.participants[who].name);
  return (
    <section>
      <h3>{by.length > 4 ? `${by.length} participants` : listed(by)} refused it when it came alone</h3>
      <div className="why">
        <b>{ruleOf(refusal.rule).title}.</b> {ruleOf(refusal.rule).meaning}
        <p>{withShortHashes(refusal.detail)}</p>
        <code>{refusal.rule}</code>
      </div>
    </section>
  );
}
