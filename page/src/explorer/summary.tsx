// SPDX-License-Identifier: Apache-2.0
import type { ReactNode } from "react";
import type { NodeStart } from "#messages/run";
import { counted } from "../texts";
import { amountText } from "../moment";
import { useUnit } from "../unit";
import { useAnswer } from "./answer";
import { Keys } from "./keys";
import { lacksPeers, unitsOf, type Activity, type ChainInfo } from "./node";
import { agoText } from "./texts";
import type { NodeState } from "./watch";

/** Expected number of hashes for a block of difficulty 1. */
const hashesOfDifficultyOne = 2 ** 32;

const rounded = (value: number): string => value.toLocaleString("en", { maximumSignificantDigits: 3 });

/** What the node does, in a sentence and in figures. */
export function Summary({ start, state }: { start: NodeStart; state: NodeState }): ReactNode {
  const { unit } = useUnit();
  const { chain, activity } = state;
  return (
    <>
      <section className="card">
        <h2>{titleOf(state)}</h2>
        <p>{storyOf(state)}</p>
        {chain.conditions.map(({ problem, advice }) => (
          <p key={advice} className={problem ? "advice is-problem" : "advice"}>
            {sentenceOf(advice)}
          </p>
        ))}
      </section>
      <section className="card" aria-label="The node">
        <dl className="values">
          <dt>peers</dt>
          <dd>{activity.peers === 0 ? "none" : `${activity.peers} connected`}</dd>
          <dt>{chain.signers ? "signers" : "mining"}</dt>
          <dd>{chain.signers ? <Keys keys={chain.signers} /> : miningText(activity)}</dd>
          {chain.signers && <Safety chain={chain} />}
          <dt>all money</dt>
          <dd>{amountText(unitsOf(chain.supply))} {unit}</dd>
          {chain.reserve && <Circulation chain={chain} reserve={chain.reserve} />}
          <dt>work</dt>
          <dd>{chain.signers ? "none" : `${counted(Math.round(chain.difficulty * hashesOfDifficultyOne), "hash", "hashes")} for a block`}</dd>
          <dt>program</dt>
          <dd>Bezant {start.version}</dd>
        </dl>
      </section>
    </>
  );
}

/** All money outside the reserve, whose balance only a node with an index can tell. */
function Circulation({ chain, reserve }: { chain: ChainInfo; reserve: string }): ReactNode {
  const { answer } = useAnswer<{ balance: number }>(`address/${reserve}`, chain.bestblockhash);
  if (!answer) return null;
  return (
    <>
      <dt>members have</dt>
      <dd>
        {amountText(unitsOf(chain.supply) - unitsOf(answer.balance))} {chain.unit}
      </dd>
    </>
  );
}

/** Which signers answer, and how many more may fail. */
function Safety({ chain: { signers = [], reachable = [], may_fail: spare = 0 } }: { chain: ChainInfo }): ReactNode {
  const absent = signers.filter((key) => !reachable.includes(key));
  const without = spare === 0 ? "none; payments would wait" : "none; payments wait until a signer returns";
  return (
    <>
      <dt>reachable</dt>
      <dd>
        {reachable.length} of {signers.length}
        {absent.length > 0 && "; not "}
        <Keys keys={absent} />
      </dd>
      <dt>may fail</dt>
      <dd>{spare > 0 ? `${spare} more, and payments go on` : without}</dd>
    </>
  );
}

const titles: Record<ChainInfo["state"], string> = {
  up_to_date: "The node is up to date",
  catching_up: "The node is catching up",
  alone: "The node is alone",
  old_tip: "The node gets no new blocks",
  clock_differs: "A clock is wrong",
  stopped: "Signing has stopped",
};

const sentenceOf = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

function titleOf({ chain }: NodeState): string {
  const isNew = chain.blocks === 0 && (chain.state === "up_to_date" || chain.state === "alone");
  return isNew && !chain.signers && !lacksPeers(chain) ? "No block has been mined yet" : titles[chain.state];
}

function storyOf({ chain, activity, at }: NodeState): ReactNode {
  const { blocks, headers, time } = chain;
  if (chain.signers) return `It has ${counted(blocks, "block")}. The signers make one whenever a payment waits.`;
  if (chain.state === "catching_up")
    return `It has ${blocks.toLocaleString("en")} of the ${headers.toLocaleString("en")} blocks that its peers told it of.`;
  if (lacksPeers(chain) || chain.state === "old_tip" || chain.state === "clock_differs")
    return `It has ${counted(blocks, "block")}.`;
  if (blocks === 0 && activity.miningThreads === 0)
    return (
      <>
        The ledger has only its genesis block. To mine, start the node with <code>--mine 1</code>.
      </>
    );
  if (blocks === 0) return "The ledger has only its genesis block. The node looks for the next one.";
  return `The newest block, ${blocks.toLocaleString("en")}, was found ${agoText(at - time)}.`;
}

function miningText({ miningThreads, hashesPerSecond }: Activity): string {
  if (miningThreads === 0) return "off";
  return `${counted(miningThreads, "thread")}, ${rounded(hashesPerSecond)} hashes a second`;
}
