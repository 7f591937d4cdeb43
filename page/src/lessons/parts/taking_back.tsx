// SPDX-License-Identifier: Apache-2.0
// Part 7: the student takes a payment back with a secret chain, and sees the odds.
import { type ReactNode, useState } from "react";
import { chainTo, type Run } from "../../moment";
import type { BlockNumber, Choice, Sweep } from "../../protocol";
import { useSweeps } from "../../sweeps";
import { counted, shareText } from "../../texts";
import { Branches } from "../pictures/branches";
import { usePlayback } from "../playback";
import type { Part, StepProps } from "../step";
import { Prediction, Task } from "../task";
import { present, you } from "../world";

const percents = [10, 20, 30, 40, 60];
const waits = [1, 2, 3, 6];
const seeds = 100;

/** Blocks come every ten minutes, so messages take almost no time, as the theory assumes. */
function attackOf(percent: number, confirmations: number, seed = 1): Choice {
  const pace = ["network.proof_of_work=sampled", "network.hashes_per_block=600000", "mining.hash_rate=1000", "participant.ping_interval=0"];
  const attack = ["attack.kind=majority", `attack.hash_share=${percent / 100}`, `attack.confirmations=${confirmations}`];
  return { scenario: "classroom", settings: [`seed=${seed}`, ...pace, "workload.rounds=1", "workload.payments_per_round=0", ...attack], actions: [] };
}

/** The answer is "PERCENT CONFIRMATIONS SEED". */
function planOf(answer = ""): [number, number, number] {
  const [percent, confirmations, seed] = answer.split(" ").map(Number);
  return [percents.includes(percent) ? percent : 30, waits.includes(confirmations) ? confirmations : 1, Number.isInteger(seed) && seed > 0 && seed < 1e9 ? seed : 1];
}

/** The blocks of both chains since the attacker's first secret block, until it publishes them or gives up. */
function raceOf(run: Run): { secret: BlockNumber[]; honest: BlockNumber[]; span: [number, number]; delivered: number } {
  const { story } = present(run.result?.attack, "attack");
  const [begun, ended] = [story[0].at, present(story.find(({ kind }) => kind === "publication" || kind === "end"), "end").at];
  const found = Array.from(run.blocks.keys()).filter((block) => (run.blocks[block].found ?? 0) > begun && (run.blocks[block].found ?? 0) <= ended);
  const secret = found.filter((block) => run.blocks[block].miner === you);
  const first = run.blocks[present(secret.at(0), "secret block")];
  const rivals = found.filter((block) => !secret.includes(block)).sort((one, other) => run.blocks[one].height - run.blocks[other].height);
  const honest = rivals.length === 0 ? [] : chainTo(run.blocks, rivals[rivals.length - 1]).slice(first.height);
  return { secret, honest, span: [first.found ?? 0, ended], delivered: story.find(({ kind }) => kind === "delivery")?.at ?? Infinity };
}

function NumberMenu(props: { label: string; value: number; values: number[]; unit?: string; set: (value: number) => void }): ReactNode {
  return (
    <label>
      {props.label}
      <select value={props.value} onChange={({ target }) => props.set(Number(target.value))}>
        {props.values.map((value) => (
          <option key={value} value={value}>{`${value}${props.unit ?? ""}`}</option>
        ))}
      </select>
    </label>
  );
}

function Attack({ run, answer, give }: StepProps): ReactNode {
  const plan = planOf(answer);
  const [percent, setPercent] = useState(plan[0]);
  const [confirmations, setConfirmations] = useState(plan[1]);
  const { secret, honest, span, delivered } = raceOf(run);
  const { moment, isOver } = usePlayback(run, answer === undefined ? [0, 0] : span, 8);
  const { succeeded, odds } = present(run.result?.attack, "attack");
  const isDone = answer !== undefined && isOver;
  const sofar = (blocks: BlockNumber[]): BlockNumber[] => blocks.filter((block) => moment.known.has(block));
  // Each attack of each student has its own luck.
  const attack = (): void => give(`${percent} ${confirmations} ${1 + Math.floor(Math.random() * 999_999)}`);
  const shop = moment.at >= delivered ? "The shop has delivered. Now your chain must be the longer one." : `The shop waits for ${counted(plan[1], "confirmation")}.`;
  const racing = `You do ${plan[0]} % of all mining. ${shop}`;
  const chance = odds === undefined ? "" : ` With your head start, the odds were ${shareText(odds)}.`;
  const outcome = succeeded
    ? { title: "You took it back", text: `You published your longer chain, and everybody switched. You keep goods and coin.${chance}` }
    : { title: "You lost the race", text: `The shop stays paid, and your secret blocks are worthless.${chance}`, isWrong: true };
  return (
    <Task
      title="Take a payment back"
      text={answer === undefined ? "Pay a shop, get the goods, then replace that history with your secret chain. You start one block ahead." : racing}
      hint="Your share is your hash rate: how fast you try nonces. Each confirmation is one block."
      isBusy={!isOver}
      reply={isDone && outcome}
      picture={
        <>
          <Branches
            branches={[
              { name: "Honest chain", look: "first", blocks: sofar(honest).map((block) => (run.blocks[block].payments.length > 0 ? "✓" : "")), isDashed: isDone && succeeded },
              { name: isDone && succeeded ? "Your chain" : "Secret chain", look: "second", blocks: sofar(secret).map(() => ""), isDashed: isDone && !succeeded },
            ]}
          />
          <p className="race-note soft">
            {sofar(honest).some((block) => run.blocks[block].payments.length > 0) && <span>✓ your payment</span>}
            {moment.at >= delivered && <span>goods delivered</span>}
          </p>
        </>
      }
    >
      {answer === undefined && (
        <>
          <NumberMenu label="Your share of mining" value={percent} values={percents} unit=" %" set={setPercent} />
          <NumberMenu label="Shop's confirmations" value={confirmations} values={waits} set={setConfirmations} />
          <button type="button" className="primary" onClick={attack}>
            Attack
          </button>
        </>
      )}
    </Task>
  );
}

const successesOf = (sweep: Sweep | undefined): number => Math.round((sweep?.measures.find(({ name }) => name === "success")?.shown.mean ?? 0) * (sweep?.seeds ?? 0));

/** A dot for each simulated attack, filled if it succeeded. */
function Dots({ label, sweep }: { label: string; sweep: Sweep | undefined }): ReactNode {
  const successes = successesOf(sweep);
  return (
    <figure className="dots">
      <div aria-hidden="true">
        {Array.from({ length: seeds }, (_, index) => (
          <i key={index} className={index < successes ? "won" : index < (sweep?.seeds ?? 0) ? "lost" : undefined} />
        ))}
      </div>
      <figcaption>
        {label}
        <b>{sweep ? `${successes} of ${sweep.seeds}` : "?"}</b>
      </figcaption>
    </figure>
  );
}

const sweepOf = (percent: number, confirmations: number): Choice => ({ ...attackOf(percent, confirmations), seeds });
const waiting = [sweepOf(20, 1), sweepOf(20, 6)];
const outnumbered = [sweepOf(20, 6), sweepOf(60, 6)];

/** Two sweeps: the first is shown with the question, and the second after the answer. */
function useComparison(choices: Choice[], labels: string[], answer: string | undefined): { picture: ReactNode; isBusy: boolean; counts: number[] } & Pick<ReturnType<typeof useSweeps>, "failure"> {
  const { sweeps, failure } = useSweeps(choices);
  const picture = (
    <div className="comparison-of-dots">
      <Dots label={labels[0]} sweep={sweeps.at(0)} />
      <Dots label={labels[1]} sweep={answer === undefined ? undefined : sweeps.at(1)} />
    </div>
  );
  return { picture, failure, isBusy: !sweeps.at(1)?.isOver, counts: [0, 1].map((index) => successesOf(sweeps.at(index))) };
}

function Wait(props: StepProps): ReactNode {
  const { counts, ...comparison } = useComparison(waiting, [1, 6].map((count) => counted(count, "confirmation")), props.answer);
  return (
    <Prediction
      {...props}
      {...comparison}
      title="Now you are the shop"
      text="Each dot is that attack with 20 % of the mining. Red ones succeed. What if you wait for six confirmations?"
      hint="Luck can win one block. Can it win six?"
      options={["No safer", "Much safer", "Completely safe"]}
      right={1}
      truth={{ text: `${counts[0]} attacks beat one confirmation, and only ${counts[1]} beat six. The odds shrink with each block, but never reach zero.`, bitcoin: "six confirmations take about an hour." }}
    />
  );
}

function Majority(props: StepProps): ReactNode {
  const { counts, ...comparison } = useComparison(outnumbered, ["20 % share", "60 % share"], props.answer);
  return (
    <Prediction
      {...props}
      {...comparison}
      title="A cheat with 60 %"
      text="You still wait for six confirmations. How often does the attack succeed now?"
      hint="Who mines faster: the cheat, or all others together?"
      options={["Rarely", "60 times in 100", "Always"]}
      right={2}
      truth={{ text: `${counts[1]} of ${seeds} attacks succeeded: a majority always catches up. It can take back its own payments, but it still cannot forge a signature.` }}
    />
  );
}

export const takingBack: Part = {
  title: "Take it back",
  steps: [
    { name: "attack", choice: (answers) => attackOf(...planOf(answers.attack)), example: "30 1 1", View: Attack },
    { name: "wait", choice: () => attackOf(20, 6), View: Wait },
    { name: "majority", choice: () => attackOf(60, 6), View: Majority },
  ],
};
