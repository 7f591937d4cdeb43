// SPDX-License-Identifier: Apache-2.0
import { type ReactNode, useState } from "react";
import { amountText } from "../moment";
import { genesis } from "../numbers";
import type { Block, BlockNumber, PaymentNumber } from "../protocol";
import { Alter } from "./alter";
import { listed, partsOf, payerAndPayee, shortened, totalOf } from "./owners";
import { checksUntil, findingOf, ruleOf } from "./rules";
import { SpreadList } from "./spread_list";
import { counted, timeText } from "./texts";
import type { DetailsProps } from "./tree";

interface Props extends DetailsProps {
  number: BlockNumber;
}

export function BlockDetails(props: Props): ReactNode {
  const { run, names, number, moment, standings, seek } = props;
  const block = run.blocks[number];
  const isKnown = standings.has(number);
  return (
    <>
      <section className="card">
        <h2>{titleOf(props)}</h2>
        <p>{storyOf(props)}</p>
        {!isKnown && block.found !== null && (
          <button type="button" onClick={() => seek(block.found ?? 0)}>
            Go to this moment
          </button>
        )}
      </section>
      <section className="card chain-details" aria-label={`Details of block ${names[number]}`}>
        {moment.refusedBlocks.has(number) && standings.get(number) !== "main" && <BrokenRule {...props} />}
        <Facts {...props} block={block} />
        <Payments {...props} block={block} />
        <SpreadList {...props} what="block" number={number} />
      </section>
    </>
  );
}

function titleOf({ run, names, number, standings, moment }: Props): string {
  if (number === genesis) return "The genesis block";
  const name = `Block ${names[number]}`;
  switch (standings.get(number)) {
    case "main":
      return `${name} is on the main chain`;
    case "rival":
      return `${name} competes with another`;
    case "secret":
      return `${name} is known only to its finder`;
    case "stale":
      return `${name} is stale`;
    case "refused": {
      const others = run.world.participants.length - 1;
      return `${name} was refused${moment.refusedBlocks.get(number)?.by.size === others ? " by everybody" : ""}`;
    }
    default:
      return `${name} is not found yet`;
  }
}

function storyOf({ run, number, standings, moment, followers, tip }: Props): string {
  const block = run.blocks[number];
  if (number === genesis) return "Everybody knows it from the start. It gives the participants their first coins.";
  const finder = block.miner === null ? "Somebody" : run.world.participants[block.miner].name;
  const found = `${finder} found it at ${timeText(block.found ?? 0)}.`;
  const all = run.world.participants.length;
  switch (standings.get(number)) {
    case "main": {
      const later = run.blocks[tip].height - block.height;
      const depth = later > 0 ? ` ${counted(later, "block")} ${later === 1 ? "follows" : "follow"} it.` : "";
      const count = followers.get(number) ?? 0;
      const who = count === all ? `All ${all}` : `${count} of ${all}`;
      return `${found} ${who} participants have it in their best chain.${depth}`;
    }
    case "rival":
      return (
        `${found} ${followers.get(number) ?? 0} of ${all} participants follow it. The next blocks decide which ` +
        "branch wins."
      );
    case "secret":
      return `${found} No other participant has received it so far.`;
    case "stale":
      return `${found} It is valid, but another branch won. So it counts for nothing.`;
    case "refused": {
      const by = Array.from(moment.refusedBlocks.get(number)?.by ?? [], (who) => run.world.participants[who].name);
      const who = by.length > 4 ? `${by.length} participants` : listed(by);
      return `${found} It breaks a rule, so ${who} refused it and did not pass it on.`;
    }
    default:
      return `${finder} finds it at ${timeText(block.found ?? 0)}, which is after the moment that is shown.`;
  }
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
        <p>{findingOf(refusal.detail)}</p>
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
          <dt>previous</dt>
          <dd>
            <code title={run.blocks[previous].hash}>{shortened(run.blocks[previous].hash)}</code>{" "}
            <button type="button" className="plain" onClick={() => select({ kind: "block", number: previous })}>
              block {names[previous]}
            </button>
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
  const { run, number, block, select, start, standings } = props;
  const [isWhole, setWhole] = useState(false);
  const [altered, setAltered] = useState<PaymentNumber | null>(null);
  if (number === genesis) return null;
  const canAlter = start.kind === "simulation" && standings.get(number) === "main";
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
                  onClick={() => setAltered(payment)}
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
      {altered !== null && <Alter {...props} block={number} payment={altered} close={() => setAltered(null)} />}
    </section>
  );
}
