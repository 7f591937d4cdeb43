// SPDX-License-Identifier: Apache-2.0
// Part 5: the student mines the block that settles the double spend.
import type { ReactNode } from "react";
import { useCalculation } from "../../calculation";
import { totalOf } from "../../chain/owners";
import { searchesIn } from "../../mining/searches";
import { amountText, type Run } from "../../moment";
import type { Block } from "../../protocol";
import { counted } from "../../texts";
import { Hash, LedgerLine } from "../pictures/ledger";
import { usePlayback } from "../playback";
import type { Part, StepProps } from "../step";
import { Prediction, Task } from "../task";
import { before, everybody, lineOf, nameOf, present, slot, spanOf, you } from "../world";
import { Camps, doubleSpend, sellersOf, sideOf, sides } from "./double_spend";

const shownTries = 4;
/** After so many tries by hand, the computer offers to go on. */
const tiring = 8;

/** The student's block, and the header whose nonces lead to it. */
function foundIn(run: Run): { block: Block; header: string } {
  const { block, header } = present(searchesIn(run)[you].find((search) => search.block !== null), "search");
  return { block: run.blocks[present(block, "block")], header };
}

function TryNonces({ run, answer, give }: StepProps): ReactNode {
  const { block, header } = foundIn(run);
  const tries = Math.min(block.nonce + 1, /^\d+$/.test(answer ?? "") ? Number(answer) : 0);
  const first = Math.max(0, tries - shownTries);
  const { answer: tried, failure, isCurrent } = useCalculation(run, "attempts", { header, first, count: tries - first });
  const isFound = tries > block.nonce && isCurrent;
  return (
    <Task
      title="A block decides"
      text="But it counts only if its hash begins with 0. Change its spare number, the nonce, until it does. That work is mining."
      hint="Keep pressing. One try in 16 succeeds."
      isBusy={!isCurrent}
      failure={failure}
      reply={
        isFound && {
          title: "You found a block!",
          text: `It took you ${counted(tries, "try", "tries")}. Others need only one hash to check it.`,
          bitcoin: "so many zeros are needed that all miners together take ten minutes.",
        }
      }
      picture={
        <div className="sheet tries">
          <LedgerLine line={lineOf(run, block.payments[0])} />
          <p className="soft">
            <span>nonce</span> <span>hash</span>
          </p>
          {tried?.attempts.map(({ nonce, hash, meetsTarget }) => (
            <p key={nonce}>
              <span>{nonce}</span>
              <span>
                <Hash hash={hash} look={meetsTarget ? "payment" : ""} /> {meetsTarget ? "✓" : "✕"}
              </span>
            </p>
          ))}
        </div>
      }
    >
      {!isFound && (
        <button type="button" className="primary" onClick={() => give(`${tries + 1}`)}>
          Try a nonce
        </button>
      )}
      {!isFound && tries >= tiring && (
        <button type="button" onClick={() => give(`${block.nonce + 1}`)}>
          Try faster
        </button>
      )}
    </Task>
  );
}

function Settle(props: StepProps): ReactNode {
  const { run, answers, answer } = props;
  const { block } = foundIn(run);
  const { moment, isOver } = usePlayback(run, answer === undefined ? before(1) : [block.found ?? 0, spanOf(run, 1)[1]]);
  const sellers = sellersOf(answers);
  const won = sellers.findIndex((seller) => seller === lineOf(run, block.payments[0]).payee);
  const agreeing = everybody.filter((who) => sideOf(run, moment, sellers, who) === won).length;
  const [winner, loser] = [sides[won].sign, sides[1 - won].sign];
  return (
    <Prediction
      {...props}
      title="Send your block"
      text={`It holds payment ${winner}, which your computer heard first. What happens to payment ${loser}?`}
      hint="Can a ledger hold two payments of one coin?"
      options={["It goes into the next block", "Everybody drops it", "Its holders refuse my block"]}
      right={1}
      isBusy={!isOver}
      truth={{ text: `A block beats a waiting payment. All ${agreeing} agree: ${nameOf(sellers[won])} is paid, and ${nameOf(sellers[1 - won])} is not. So sellers wait for a block: a confirmation.` }}
      picture={<Camps run={run} moment={moment} sellers={sellers} />}
    />
  );
}

function Reward(props: StepProps): ReactNode {
  const { block } = foundIn(props.run);
  const fresh = amountText(totalOf(block.created) - block.fees);
  return (
    <Prediction
      {...props}
      title="Why mine at all?"
      text="Real mining costs a lot of electricity. What do you get for your block?"
      hint="Where could new money come from, without a bank?"
      options={["Nothing", "Only the fee", "New coins and the fee"]}
      right={2}
      truth={{ text: `Your block creates ${fresh} new BZT for you. So everybody races to mine.`, bitcoin: "this reward halves every four years." }}
      picture={
        <div className="sheet">
          <LedgerLine line={lineOf(props.run, block.payments[0])} />
          {[["new", fresh], ["fee", amountText(block.fees)]].map(([what, amount]) => (
            <p key={what} className="ledger-line">
              <span>{props.answer === undefined ? "…" : `${what} → You`}</span> <mark>{props.answer === undefined ? "?" : amount}</mark>
            </p>
          ))}
          <p className="ledger-line soft">
            <span>hash</span> <Hash hash={block.hash} look="payment" />
          </p>
        </div>
      }
    />
  );
}

export const mining: Part = {
  title: "Mine",
  steps: [
    { name: "nonce", choice: doubleSpend, at: slot(1), example: "1000", View: TryNonces },
    { name: "settle", choice: doubleSpend, at: slot(1), View: Settle },
    { name: "reward", choice: doubleSpend, at: slot(1), View: Reward },
  ],
};
