// SPDX-License-Identifier: Apache-2.0
// Part 5: the student mines the block that settles the double spend.
import type { ReactNode } from "react";
import type { Block } from "#messages/run";
import { useCalculation } from "../../calculation";
import { totalOf } from "../../chain/owners";
import { t } from "../../language/language";
import { searchesIn } from "../../mining/searches";
import { amountText, type Run } from "../../moment";
import { genesis } from "../../numbers";
import { MainButton } from "../controls";
import { BlockCard, BlockHashes, Hash } from "../drawings/block";
import { Crowd, Face } from "../drawings/face";
import { Actor, Coin, Thing } from "../drawings/things";
import { LedgerLine } from "../pictures/ledger";
import { usePlayback } from "../playback";
import type { Part, Step, StepProps } from "../step";
import { Task } from "../task";
import { before, everybody, lineOf, nameOf, others, present, slot, spanOf, you } from "../world";
import { Camps, minedVote, sellersOf, sideOf, sides } from "./double_spend";
import { leaveOut } from "./freezing";

const shownTries = 4;
/** After so many tries by hand, the computer offers to go on. */
const tiring = 8;

/** The student's block, and the header whose nonces lead to it. */
function foundIn(run: Run): { block: Block; header: string } {
  const { block, header } = present(searchesIn(run)[you].find((search) => search.block !== null), "search");
  return { block: run.blocks[present(block, "block")], header };
}

/** The student's block with the hash of the last try. */
function OwnBlock({ run, hash, children }: { run: Run; hash: string | undefined; children?: ReactNode }): ReactNode {
  const { block } = foundIn(run);
  const isFound = hash === block.hash;
  return (
    <div className="own-block first">
      <BlockCard height={block.height} miner={you} state={isFound ? undefined : "open"}>
        <LedgerLine line={lineOf(run, block.payments[0])} />
        {children}
        <BlockHashes previous={<Hash hash={run.blocks[genesis].hash} digits={6} />} hash={hash ? <Hash hash={hash} digits={6} look={isFound ? "payment" : "refused"} /> : "?"} />
      </BlockCard>
    </div>
  );
}

/** The answer is the number of tries. Once they have found the block, this number stands before it. */
const enough = "1000";

const isMined = (answer = ""): boolean => answer.split(" ")[0] === enough;

/** How many hashes the student's block has taken, if the answer says so. */
export const triesOf = (answer = ""): number | undefined => (/^1000 \d{1,4}$/.test(answer) ? Number(answer.split(" ")[1]) : undefined);

function TryNonces({ run, answer, give }: StepProps): ReactNode {
  const { block, header } = foundIn(run);
  const tries = isMined(answer) ? block.nonce + 1 : Math.min(block.nonce, /^\d+$/.test(answer ?? "") ? Number(answer) : 0);
  const finish = (): void => give(`${enough} ${block.nonce + 1}`);
  const first = Math.max(0, tries - shownTries);
  const { answer: tried, failure, isCurrent } = useCalculation(run, "attempts", { header, first, count: tries - first });
  const isFound = tries > block.nonce && isCurrent;
  return (
    <Task
      title={t("Vote with work")}
      text={t("A block picks one payment, but its hash must begin with 0. Change its spare number, the nonce, until it does. That work is mining.")}
      hint={t("Keep pressing. One try in 16 succeeds.")}
      isBusy={!isCurrent}
      failure={failure}
      advance={finish}
      reply={
        isFound && {
          title: t("You found a block!"),
          text: t("Nonce {nonce} succeeded. Anybody can check that with one hash, and invented voters do no work.", { nonce: `${tries - 1}` }),
          bitcoin: t("In Bitcoin, so many zeros are needed that all miners together take ten minutes."),
        }
      }
      picture={
        <div className="trio">
          <Actor>
            <Face who={you} mood={isFound ? "glad" : tries >= tiring ? "sad" : tries > 0 ? "unsure" : "calm"} />
            <Thing key={tries} name="pick" />
          </Actor>
          <OwnBlock run={run} hash={tried?.attempts.at(-1)?.hash} />
          <div className="tries">
            <p className="soft">
              <span>{t("nonce")}</span> <span>{t("hash")}</span>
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
        </div>
      }
    >
      {!isFound && <MainButton label={t("Try a nonce")} press={tries < block.nonce ? () => give(`${tries + 1}`) : finish} />}
      {!isFound && tries >= tiring && (
        <button type="button" onClick={finish}>
          {t("Try faster")}
        </button>
      )}
    </Task>
  );
}

function Settle({ run, answers, answer, give }: StepProps): ReactNode {
  const { block } = foundIn(run);
  const { moment, isOver } = usePlayback(run, answer === undefined ? before(1) : [block.found ?? 0, spanOf(run, 1)[1]]);
  const sellers = sellersOf(answers);
  const won = sellers.findIndex((seller) => seller === lineOf(run, block.payments[0]).payee);
  const agreeing = everybody.filter((who) => sideOf(run, moment, sellers, who) === won).length;
  const [winner, loser] = [sides[won].sign, sides[1 - won].sign];
  return (
    <Task
      title={t("Tell the others")}
      text={t("Your block holds payment {first}. Watch what happens to payment {second}.", { first: winner, second: loser })}
      hint={t("Can a ledger hold two payments of one coin?")}
      isBusy={!isOver}
      reply={
        answer !== undefined && isOver && {
          title: t("{name} has lost a bicycle", { name: nameOf(sellers[1 - won]) }),
          text: t("All {people} agree: {paid} is paid, and {unpaid} is not. So sellers wait for a block: a confirmation.", { people: agreeing, paid: nameOf(sellers[won]), unpaid: nameOf(sellers[1 - won]) }),
        }
      }
      picture={<Camps run={run} moment={moment} sellers={sellers} />}
    >
      {answer === undefined && <MainButton label={t("Send your block")} press={() => give("sent")} />}
    </Task>
  );
}

function Reward({ run, answer, give }: StepProps): ReactNode {
  const { block } = foundIn(run);
  const fresh = amountText(totalOf(block.created) - block.fees);
  const isOpen = answer !== undefined;
  return (
    <Task
      title={t("Why mine at all?")}
      text={t("Real mining costs a lot of electricity. But each block holds something for its miner.")}
      hint={t("Where could new money come from, without a bank?")}
      reply={isOpen && { title: t("New coins and the fee"), text: t("Your block creates {amount} new BZT for you, and each payment adds a fee. So everybody mines.", { amount: fresh }), bitcoin: t("In Bitcoin, this reward halves every four years.") }}
      picture={
        <div className="trio">
          <Actor>
            <Face who={you} mood={isOpen ? "glad" : "unsure"} />
            {isOpen ? <Coin amount={fresh} /> : <Thing name="gift" />}
          </Actor>
          <OwnBlock run={run} hash={block.hash}>
            {[[t("new → You"), fresh], [t("fee → You"), amountText(block.fees)]].map(([what, amount]) => (
              <p key={what} className="ledger-line">
                <span>{isOpen ? what : "…"}</span>
                <span>
                  <mark>{isOpen ? amount : "?"}</mark> <Coin />
                </span>
              </p>
            ))}
          </OwnBlock>
          <Crowd people={others} mood={isOpen ? "shocked" : "calm"} />
        </div>
      }
    >
      {!isOpen && <MainButton label={t("Open your reward")} press={() => give("open")} />}
    </Task>
  );
}

export const tryNonces: Step = { name: "nonce", choice: minedVote, at: slot(1), View: TryNonces, deed: ({ nonce }) => isMined(nonce) && t("Mined a block"), badge: { thing: "pick" } };

export const mining: Part = {
  title: t("Mine"),
  steps: [
    tryNonces,
    { name: "settle", choice: minedVote, at: slot(1), View: Settle },
    { name: "reward", choice: minedVote, at: slot(1), View: Reward },
    leaveOut,
  ],
};
