// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { Coin } from "#messages/run";
import { shortened, totalOf } from "../chain/owners";
import { counted } from "../texts";
import { amountText } from "../moment";
import { useUnit } from "../unit";
import { useAnswer } from "./answer";
import { isReward, paymentOf, type NodeError, type Transaction, type WholeBlock } from "./node";
import { linkToAddress, linkToBlock } from "./selection";
import { Refused } from "./refused";
import { bytesText, dateText } from "./texts";
import type { NodeState } from "./watch";

interface Props {
  state: NodeState;
  id: string;
  /** The hash of the block that has it, if the address names one. */
  block: string | null;
}

/** Where the payment is. Its block is null if it waits for one. */
interface Found {
  transaction: Transaction;
  block: { hash: string; confirmations: number; time: number } | null;
}

export function PaymentDetails(props: Props): ReactNode {
  const holder = props.state.blocks.find(({ tx }) => tx.includes(props.id))?.hash ?? props.block;
  return holder === null ? <FromNode {...props} /> : <FromBlock {...props} block={holder} />;
}

/** Without an index the node finds a confirmed payment only in a block that is named. */
function FromBlock({ state, id, block: hash }: Props & { block: string }): ReactNode {
  const { answer: block, problem } = useAnswer<WholeBlock>(
    `block/${encodeURIComponent(hash)}`,
    state.chain.bestblockhash,
  );
  const transaction = block?.tx.find(({ txid }) => txid === id);
  if (block && !transaction) return <FromNode state={state} id={id} block={null} />;
  return <Details found={block && transaction ? { transaction, block } : null} problem={problem} />;
}

function FromNode({ state, id }: Props): ReactNode {
  const { answer, problem } = useAnswer<Transaction>(`tx/${encodeURIComponent(id)}`, state.chain.bestblockhash);
  const { blockhash: hash, confirmations = 0, blocktime: time = 0 } = answer ?? {};
  const block = hash === undefined ? null : { hash, confirmations, time };
  return <Details found={answer && { transaction: answer, block }} problem={problem} />;
}

function Details({ found, problem }: { found: Found | null; problem: NodeError | null }): ReactNode {
  const { unit, isOwnUnit } = useUnit();
  if (problem) return <Refused what="This payment was not found" problem={problem} />;
  if (!found) return <p className="card soft">The node looks for the payment …</p>;
  const { transaction, block } = found;
  const payment = paymentOf(transaction);
  return (
    <>
      <section className="card">
        <h2>{titleOf(found, unit)}</h2>
        <p>{standingOf(found)}</p>
      </section>
      <section className="card chain-details" aria-label="Details of the payment">
        <dl className="values">
          <dt>id</dt>
          <dd>
            <code className="long">{payment.id}</code>
          </dd>
          {block && (
            <>
              <dt>block</dt>
              <dd>
                <a href={linkToBlock(block.hash)} title={block.hash}>
                  <Height hash={block.hash} />
                </a>
              </dd>
              <dt>time</dt>
              <dd>{dateText(block.time)}</dd>
            </>
          )}
          {transaction.fee !== undefined && !isOwnUnit && (
            <>
              <dt>fee</dt>
              <dd>{amountText(payment.fee)} BZT, for the miner</dd>
            </>
          )}
          <dt>size</dt>
          <dd>{bytesText(payment.bytes)}</dd>
        </dl>
        {payment.inputs.length > 0 && <Coins title="Spends" coins={payment.inputs} />}
        <Coins title="Creates" coins={payment.outputs} />
        {payment.inputs.length > 0 && payment.outputs.length > 1 && (
          <p className="soft small">One of them may be change, which goes back to the payer.</p>
        )}
      </section>
    </>
  );
}

function Height({ hash }: { hash: string }): ReactNode {
  const { answer } = useAnswer<{ height: number }>(`block/notxdetails/${hash}`, hash);
  return answer ? answer.height.toLocaleString("en") : <code>{shortened(hash)}</code>;
}

function titleOf({ transaction }: Found, unit: string): string {
  const { id, outputs } = paymentOf(transaction);
  return isReward(transaction) ? `New coins of ${amountText(totalOf(outputs))} ${unit}` : `Payment ${shortened(id)}`;
}

function standingOf({ block }: Found): string {
  if (!block) return "It waits for a block.";
  if (block.confirmations < 0) return "It is in a block that is not on the best chain.";
  return `It is in a block and has ${counted(block.confirmations, "confirmation")}.`;
}

function Coins({ title, coins }: { title: string; coins: Coin[] }): ReactNode {
  const { unit } = useUnit();
  return (
    <section>
      <h3>{title}</h3>
      <ul className="payments">
        {coins.map(({ owner, amount }, index) => (
          <li key={index}>
            <a href={linkToAddress(String(owner))} title={String(owner)}>
              {shortened(String(owner))}
            </a>
            <span>{amountText(amount)} {unit}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
