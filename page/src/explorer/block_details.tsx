// SPDX-License-Identifier: Apache-2.0
import { useState, type ReactNode } from "react";
import { shortened } from "../chain/owners";
import { counted } from "../texts";
import { amountText } from "../moment";
import { useUnit } from "../unit";
import { useAnswer } from "./answer";
import { Keys } from "./keys";
import { isReward, paymentOf, unitsOf, type WholeBlock } from "./node";
import { PaymentLine } from "./payment_line";
import { linkToAddress, linkToBlock, linkToPayment } from "./selection";
import { Refused } from "./refused";
import { bytesText, dateText } from "./texts";
import type { NodeState } from "./watch";

const step = 50;

export function BlockDetails({ state, hash }: { state: NodeState; hash: string }): ReactNode {
  const { answer: block, problem } = useAnswer<WholeBlock>(
    `block/${encodeURIComponent(hash)}`,
    state.chain.bestblockhash,
  );
  if (problem) return <Refused what="This block cannot be shown" problem={problem} />;
  if (!block) return <p className="card soft">The node looks for the block …</p>;
  return (
    <>
      <section className="card">
        <h2>{block.height === 0 ? "The genesis block" : `Block ${block.height.toLocaleString("en")}`}</h2>
        <p>{standingOf(block)}</p>
      </section>
      <section className="card chain-details" aria-label="Details of the block">
        <Facts block={block} />
        <Payments block={block} />
      </section>
    </>
  );
}

function standingOf({ confirmations, height, signed_by }: WholeBlock): string {
  if (confirmations < 0) return "It is not on the best chain: other blocks took its place.";
  if (height === 0) return "Every node of this network begins with it.";
  if (signed_by) return "It is signed, and final.";
  return `It is on the best chain and has ${counted(confirmations, "confirmation")}.`;
}

function Facts({ block }: { block: WholeBlock }): ReactNode {
  const { isOwnUnit } = useUnit();
  const { hash, previousblockhash, nextblockhash, time, miner, issued, fees, size, height } = block;
  return (
    <dl className="values">
      <dt>hash</dt>
      <dd>
        <code className="long">{hash}</code>
      </dd>
      {previousblockhash !== undefined && <BlockLink name="previous" hash={previousblockhash} />}
      {nextblockhash !== undefined && <BlockLink name="next" hash={nextblockhash} />}
      <dt>time</dt>
      <dd>{dateText(time)}</dd>
      {height > 0 && (
        <>
          <dt>{block.signed_by ? "proposer" : "miner"}</dt>
          <dd>
            <a href={linkToAddress(miner)} title={miner}>
              <code>{shortened(miner)}</code>
            </a>
          </dd>
        </>
      )}
      {block.signed_by && (
        <>
          <dt>signed by</dt>
          <dd>
            <Keys keys={block.signed_by} />
          </dd>
        </>
      )}
      {issued !== undefined && fees !== undefined && height > 0 && !isOwnUnit && (
        <>
          <dt>reward</dt>
          <dd>{amountText(unitsOf(issued))} BZT of new money</dd>
          <dt>fees</dt>
          <dd>{amountText(unitsOf(fees))} BZT</dd>
        </>
      )}
      <dt>size</dt>
      <dd>{bytesText(size)}</dd>
    </dl>
  );
}

function BlockLink({ name, hash }: { name: string; hash: string }): ReactNode {
  return (
    <>
      <dt>{name}</dt>
      <dd>
        <a href={linkToBlock(hash)} title={hash}>
          <code>{shortened(hash)}</code>
        </a>
      </dd>
    </>
  );
}

function Payments({ block }: { block: WholeBlock }): ReactNode {
  const [longest, setLongest] = useState(step);
  const payments = block.tx.filter((transaction) => !isReward(transaction));
  const rewards = block.tx.filter(isReward);
  return (
    <section>
      <h3>{counted(payments.length, "payment")}</h3>
      <ul className="payments">
        {payments.slice(0, longest).map((transaction) => (
          <PaymentLine key={transaction.txid} payment={paymentOf(transaction)} block={block.hash} />
        ))}
      </ul>
      {payments.length > longest && (
        <button type="button" onClick={() => setLongest(longest + 10 * step)}>
          Show more
        </button>
      )}
      {rewards.map(({ txid }) => (
        <p key={txid} className="small">
          <a href={linkToPayment(txid, block.hash)}>{block.height === 0 ? "The first coins" : `What the ${block.signed_by ? "proposer" : "miner"} gets`}</a>
        </p>
      ))}
    </section>
  );
}
