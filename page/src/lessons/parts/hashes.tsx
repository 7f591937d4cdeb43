// SPDX-License-Identifier: Apache-2.0
// Part 2: hashes chain the blocks, and ten copies expose a change.
import type { ReactNode } from "react";
import type { Altered, BlockNumber, ParticipantNumber } from "#messages/run";
import { type Calculated, useCalculation } from "../../calculation";
import { localAmount, plural, t } from "../../language/language";
import { searchesIn } from "../../mining/searches";
import { amountText, Replay, type Run } from "../../moment";
import { blockNumber } from "../../numbers";
import { MainButton } from "../controls";
import { Hash } from "../drawings/block";
import { Face } from "../drawings/face";
import { Actor, Thing } from "../drawings/things";
import { Copies, type Copy } from "../pictures/copies";
import { amountAdvice, AmountField, Blocks, changedAmount, LedgerLine, type ShownBlock, typedAmount } from "../pictures/ledger";
import type { Part, StepProps } from "../step";
import { Task } from "../task";
import { alice, before, bezants, bob, carol, dave, lineOf, present, you } from "../world";
import { threeBlocks } from "./bank";

const firstText = t("Alice pays Bob {amount}", { amount: 3 });
const mostLetters = firstText.length + 24;

function ChangeAText({ run, answer, give }: StepProps): ReactNode {
  const text = (answer ?? firstText).slice(0, mostLetters);
  const first = useCalculation(run, "hash", { text: firstText });
  const now = useCalculation(run, "hash", { text: text.replace(/\p{Cs}/gu, "\ufffd") });
  const [old, hash] = [first.answer?.hash ?? "", now.answer?.hash ?? ""];
  const isChanged = (digit: string, index: number): boolean => old !== "" && digit !== old[index];
  const changed = Array.from(hash).filter(isChanged).length;
  return (
    <Task
      title={t("A fingerprint for any text")}
      text={t("A hash is a long number, calculated from a text. Its digits are 0 to 9 and a to f. Change one letter of the text.")}
      hint={t("Click the text in the box, and type anything.")}
      isBusy={!first.isCurrent || !now.isCurrent}
      failure={first.failure ?? now.failure}
      reply={changed > 0 && { title: plural("{count} of 64 digits changed", "{count} of 64 digits changed", changed), text: t("Any change gives a completely different hash. Nobody can find a second text with the same hash.") }}
      picture={
        <div className="trio">
          <Actor>
            <Face who={alice} mood={changed > 0 ? "shocked" : "calm"} />
          </Actor>
          <div className="sheet hashing">
            <input aria-label={t("Text")} maxLength={mostLetters} spellCheck={false} value={text} onChange={({ target }) => give(target.value)} />
            <p className="soft">↓ {t("hash")}</p>
            <code translate="no">{Array.from(hash, (digit, index) => (isChanged(digit, index) ? <mark key={index}>{digit}</mark> : <span key={index}>{digit}</span>))}</code>
          </div>
          <Actor>
            <Thing name="fingerprint" />
          </Actor>
        </div>
      }
    />
  );
}

const chain = [1, 2, 3].map(blockNumber);
const honestHashes = (run: Run): string[] => Array.from(run.blocks, ({ hash }) => hash);

/** The payment that the student alters: Alice's, in the first block. */
function alteredOf(run: Run): { payment: (typeof run.blocks)[BlockNumber]["payments"][number]; output: number } {
  const payment = present(run.blocks[chain[0]].payments.find((one) => lineOf(run, one).payee === bob), "payment to Bob");
  return { payment, output: run.payments[payment].outputs.findIndex(({ owner }) => owner === bob) };
}

/** The hash of the first block with another amount. */
function useAltered(run: Run, amount: number | null): Calculated<Altered> & { hash: string | undefined } {
  const altered = useCalculation(run, "alter", amount === null ? null : { ...alteredOf(run), block: chain[0], amount, effort: "root" });
  return { ...altered, hash: altered.answer?.blocks[0].hash };
}

/** The three blocks. `amount` stands in place of the altered payment's. */
function blocksOf(run: Run, amount: ReactNode): ShownBlock[] {
  return chain.map((number, index) => ({
    previous: run.blocks[blockNumber(index)].hash,
    hash: run.blocks[number].hash,
    miner: run.blocks[number].miner,
    lines: run.blocks[number].payments.map((payment) => (
      <LedgerLine key={payment} line={lineOf(run, payment)}>
        {payment === alteredOf(run).payment ? amount : undefined}
      </LedgerLine>
    )),
  }));
}

/** The chain, with the student and others who look at it. */
function Watched({ run, blocks, isNoticed }: { run: Run; blocks: ShownBlock[]; isNoticed: boolean }): ReactNode {
  return (
    <>
      <Blocks blocks={blocks} honest={honestHashes(run)} />
      <p className="onlookers">
        <Face who={you} mood={isNoticed ? "shocked" : "sly"} />
        {[alice, carol, dave].map((who) => (
          <Face key={who} who={who} mood={isNoticed ? "angry" : "calm"} />
        ))}
      </p>
    </>
  );
}

function AlterABlock({ run, answer, give }: StepProps): ReactNode {
  const original = lineOf(run, alteredOf(run).payment).amount;
  const amount = changedAmount(answer, original);
  const { hash, failure, isCurrent } = useAltered(run, amount);
  const blocks = blocksOf(run, <AmountField value={answer ?? original} change={give} />);
  blocks[0].hash = hash ?? blocks[0].hash;
  return (
    <Task
      title={t("Alter the past again")}
      text={typedAmount(answer ?? original) === null ? amountAdvice : t("Your copy of the ledger has blocks. Each names the hash of the previous one: a blockchain. Change an amount.")}
      hint={t("Click the amount in the box, and type another one.")}
      isBusy={amount !== null && !isCurrent}
      failure={failure}
      reply={hash !== undefined && { title: t("The chain breaks"), text: t("The first block has a new hash, but the second still names the old one. Anybody can see that.") }}
      picture={<Watched run={run} blocks={blocks} isNoticed={hash !== undefined} />}
    />
  );
}

/** The hash of a block whose header names another previous block. */
function useRelinked(run: Run, block: BlockNumber, previous: string | undefined): { hash: string | undefined } & Pick<Calculated<unknown>, "failure"> {
  const { header } = present(searchesIn(run).flatMap((searches) => searches).find((search) => search.block === block), "search");
  // A header has the version in 8 digits, and then the previous hash with its last byte first.
  const relinked = previous && header.slice(0, 8) + (previous.match(/../g) ?? []).reverse().join("") + header.slice(72);
  const { answer, failure } = useCalculation(run, "attempts", relinked ? { header: relinked, first: run.blocks[block].nonce, count: 1 } : null);
  return { hash: answer?.attempts[0].hash, failure };
}

/** The answers after the first repair and after the second. Any other one means that the ledgers are compared. */
const [half, whole] = ["half", "whole"];

const isCompared = (answer: string | undefined): boolean => answer !== undefined && answer !== half && answer !== whole;

/** The altered payment and the last hash of each ledger. Only the student's copy has this amount and this hash. */
function Compared({ run, amount, hash }: { run: Run; amount: number; hash: string }): ReactNode {
  const { tips } = new Replay(run).at(before(3)[1]);
  const line = lineOf(run, alteredOf(run).payment);
  const copyOf = (who: ParticipantNumber): Copy =>
    who === you
      ? { line: { ...line, amount: amountText(amount) }, state: "written", note: <Hash hash={hash} digits={4} look="refused" />, look: "refused", mood: "shocked" }
      : { line, state: "written", note: <Hash hash={run.blocks[tips[who]].hash} digits={4} />, look: "first", mood: "angry" };
  return <Copies copyOf={copyOf} />;
}

function CoverItUp({ run, answers, answer, give }: StepProps): ReactNode {
  const amount = changedAmount(answers.alter, lineOf(run, alteredOf(run).payment).amount) ?? bezants(9);
  const first = useAltered(run, amount);
  const second = useRelinked(run, chain[1], answer === undefined ? undefined : first.hash);
  const third = useRelinked(run, chain[2], answer === half ? undefined : second.hash);
  const blocks = blocksOf(run, <mark>{amountText(amount)}</mark>);
  [first, second, third].forEach(({ hash }, index) => {
    if (hash !== undefined) blocks[index] = { ...blocks[index], hash, previous: blocks[index - 1]?.hash ?? blocks[0].previous };
  });
  const move = answer === undefined
    ? { text: t("Write the new hash into the next block, so that the link fits again."), button: t("Repair block {height}", { height: 2 }), next: half }
    : answer === half
      ? { text: t("That changed the hash of block 2. Now the next link is broken."), button: t("Repair block {height}", { height: 3 }), next: whole }
      : { text: t("All links fit again, but your last hash has changed. Nine others keep the ledger too."), button: t("Compare the ten ledgers"), next: "shown" };
  const advance = (): void => give(move.next);
  const shownHash = isCompared(answer) ? third.hash : undefined;
  return (
    <Task
      title={t("Can you hide it?")}
      text={move.text}
      hint={t("A block's hash also depends on its line “previous”.")}
      isBusy={(answer === undefined ? first : answer === half ? second : third).hash === undefined}
      failure={first.failure ?? second.failure ?? third.failure}
      advance={advance}
      reply={shownHash !== undefined && { title: t("Nine ledgers contradict yours"), text: t("The last hash exposes any change. The bank could alter the past only because nobody else had a copy.") }}
      picture={shownHash === undefined ? <Watched run={run} blocks={blocks} isNoticed={false} /> : <Compared run={run} amount={amount} hash={shownHash} />}
    >
      {!isCompared(answer) && <MainButton label={move.button} press={advance} />}
    </Task>
  );
}

export const hashes: Part = {
  title: t("Hashes"),
  steps: [
    { name: "hash", choice: threeBlocks, example: t("Alice pays Bob {amount}", { amount: 8 }), View: ChangeAText },
    { name: "alter", choice: threeBlocks, example: localAmount("9.00"), View: AlterABlock },
    { name: "cover", choice: threeBlocks, View: CoverItUp, deed: ({ cover }) => isCompared(cover) && t("Relinked a chain"), badge: { thing: "fingerprint" } },
  ],
};
