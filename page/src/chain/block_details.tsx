// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useMemo, useState } from "react";
import type { Block, BlockNumber } from "#messages/run";
import { amountText, isAncestor } from "../moment";
import { genesis } from "../numbers";
import { FollowButton } from "../network/following";
import { partsOf, payerAndPayee, shortened, totalOf, withShortHashes } from "./owners";
import { checksUntil, ruleOf } from "./rules";
import { blockText, blockTitle } from "./sentences";
import { SpreadList } from "./spread_list";
import { counted } from "../texts";
import type { DetailsProps } from "./tree";

interface Props extends DetailsProps {
  number: BlockNumber;
}

export function BlockDetails(props: Props): ReactNode {
  const { run, names, number, standings, seek } = props;
  const block = run.blocks[number];
  const isKnown = standings.has(number);
  const what = useMemo(() => ({ kind: "block" as const, number }), [number]);
  return (
    <>
      <section className="card">
        <h2>{blockTitle(props, number)}</h2>
        <p>{blockText(props, number)}</p>
        {!isKnown && block.found !== null && (
          <button type="button" onClick={() => seek(block.found ?? 0)}>
            Go to this moment
          </button>
        )}
      </section>
      <section className="card chain-details" aria-label={`Details of block ${names[number]}`}>
        {standings.get(number) === "refused" && <BrokenRule {...props} />}
        <Facts {...props} block={block} />
        <Payments {...props} block={block} />
        {number !== genesis && <SpreadList {...props} what={what} />}
        {isKnown && number !== genesis && <FollowButton {...props} what={what} />}
      </section>
    </>
  );
}

function BrokenRule({ moment, number }: Props): ReactNode {
  const refusal = moment.refusedBlocks.get(number);
  if (!refusal) return null;
  const rule = ruleOf(refusal.rule);
  return (
    <section>
      <h3>What each participant checked, in order</h3>
      <ul className="checks">
        {checksUntil(refusal.rule).map(({ what, passed }) => (
          <li key={what} className={passed ? "passed" : "failed"}>
            <span aria-hidden="true">{passed ? "✓" : "✕"}</span>
            <span>
              {what}
              <span className="unseen">: {passed ? "passed" : "failed"}</span>
            </span>
          </li>
        ))}
      </ul>
      <div className="why">
        <b>{rule.title}.</b> {rule.meaning}
        <p>{withShortHashes(refusal.detail)}</p>
        <code>{refusal.rule}</code>
      </div>
    </section>
  );
}

function Facts({ run, names, select, block }: Props & { block: Block }): ReactNode {
  const { previous } = block;
  return (
    <dl className="values">
      <dt>hash</dt>
      <dd>
        <code title={block.hash}>{shortened(block.hash)}</code>
      </dd>
      {previous !== null && (
        <>
          <dt>target</dt>
          <dd>
            {run.world.isSearched ? (
              <code title={block.target}>{shortened(block.target)}</code>
            ) : (
              `not checked: this run ${run.world.signers > 0 ? "has signers" : "draws the times of blocks"}, and searches no nonces`
            )}
          </dd>
          <dt>previous</dt>
          <dd>
            <code title={run.blocks[previous].hash}>{shortened(run.blocks[previous].hash)}</code>{" "}
            <button type="button" className="plain" onClick={() => select({ kind: "block", number: previous })}>
              block {names[previous]}
            </button>
          </dd>
          <dt>merkle root</dt>
          <dd>
            <code title={block.merkleRoot}>{shortened(block.merkleRoot)}</code>
          </dd>
          <dt>nonce</dt>
          <dd>{block.nonce.toLocaleString("en")}</dd>
          <dt>reward</dt>
          <dd>
            {amountText(totalOf(block.created))} BZT
            {block.fees > 0 && `, of which ${amountText(block.fees)} are fees`}
          </dd>
        </>
      )}
      {previous === null && (
        <>
          <dt>first coins</dt>
          <dd>{amountText(totalOf(block.created))} BZT</dd>
        </>
      )}
    </dl>
  );
}

const shortList = 8;

function Payments(props: Props & { block: Block }): ReactNode {
  const { run, number, block, select, move, start, tip } = props;
  const [isWhole, setWhole] = useState(false);
  if (number === genesis) return null;
  const canAlter = start.kind === "simulation" && isAncestor(run.blocks, number, tip);
  const shown = isWhole ? block.payments : block.payments.slice(0, shortList);
  return (
    <section>
      <h3>{counted(block.payments.length, "payment").replace(/^n/, "N")}</h3>
      <ul className="payments">
        {shown.map((payment) => {
          const { from, to } = payerAndPayee(run.world, run.payments[payment]);
          return (
            <li key={payment}>
              <button type="button" className="plain" onClick={() => select({ kind: "payment", number: payment })}>
                {from} → {to}
              </button>
              <span>{amountText(totalOf(partsOf(run.payments[payment]).paid))}</span>
              {canAlter && (
                <button
                  type="button"
                  className="plain soft"
                  onClick={() => move({ view: "alter", selection: { kind: "payment", number: payment } })}
                  aria-label={`Alter the payment from ${from} to ${to}`}
                >
                  Alter
                </button>
              )}
            </li>
          );
        })}
      </ul>
      {block.payments.length > shown.length && (
        <button type="button" className="plain" onClick={() => setWhole(true)}>
          Show all {block.payments.length.toLocaleString("en")}
        </button>
      )}
    </section>
  );
}
