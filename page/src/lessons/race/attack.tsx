// SPDX-License-Identifier: Apache-2.0
// The student pays a shop, mines in secret, and decides when to publish or give up: first with any share, then with a majority.
import { type ReactNode, useState } from "react";
import type { Block, Choice } from "#messages/run";
import { t } from "../../language/language";
import type { Run } from "../../moment";
import { shareText } from "../../texts";
import { HoldButton, MainButton, within } from "../controls";
import { Crowd, Face } from "../drawings/face";
import { Actor, Coin, Shop, Thing } from "../drawings/things";
import type { Answers, Step, StepProps } from "../step";
import { type Reply, Task } from "../task";
import { others, slot, you } from "../world";
import { Hundred } from "./hundred";
import { type LaneBlock, Lanes } from "./lanes";
import { canWin, chanceOf, isWinnable, minersOf, mostBlocks, type Outcome, outcomeOf, type Race, scoreOf, type Terms } from "./rules";
import { chainsOf, keeper, price, secretChain } from "./secret_chain";
import { TermSliders, termsOf, termsText } from "./terms";

const seeds = { min: 1, max: 999_999, step: 1 };
/** So many blocks are simulated ahead, so that a press need not wait for a run. */
const batch = 20;
/** A clicker gives up below this chance. */
const hopeless = 0.02;

/** The last race is drawn again until a majority can win it within this many blocks. */
const patience = 40;

const hasBegun = (answer = ""): boolean => answer.split(" ").length > 2;

/** The answer is "PERCENT CONFIRMATIONS SEED BLOCKS END". Before the race it has only the terms. */
function raceOf(answer: string | undefined, otherwise: Terms): Race {
  const [, , seed, blocks, end] = (answer ?? "").split(" ");
  return {
    ...termsOf(answer, otherwise),
    seed: within(seeds, Number(seed), 1),
    blocks: within({ min: 0, max: mostBlocks, step: 1 }, Number(blocks), 0),
    end: end === "published" || end === "abandoned" ? end : undefined,
  };
}

const firstTerms = { percent: 30, confirmations: 1 };
const lastTerms = { percent: 20, confirmations: 6 };

/** The student's share of the hash rate, if this answer is a race that the student has won. */
export function wonPercentOf(answer: string | undefined): number | undefined {
  const race = raceOf(answer, firstTerms);
  return outcomeOf(race) === "won" ? race.percent : undefined;
}

function choiceOf(race: Race): Choice {
  const blocks = race.end ? race.blocks : batch * Math.max(1, Math.ceil(race.blocks / batch));
  return secretChain(minersOf({ ...race, blocks }), race.end === "published");
}

const replies: Record<Outcome, Reply> = {
  won: { title: t("You took it back"), text: t("Your chain was longer, so everybody switched to it. You have both the bicycle and the coin.") },
  early: { title: t("Too early"), text: t("Everybody switched to your chain before Grace delivered. You have your coin, but no bicycle."), isWrong: true },
  tied: { title: t("A tie is not enough"), text: t("The others keep the chain that they saw first. Grace stays paid."), isWrong: true },
  short: { title: t("Your chain was too short"), text: t("Nobody switched to it. Grace stays paid, and your blocks earn nothing."), isWrong: true },
  abandoned: { title: t("You gave up"), text: t("The others mine on, and the coin goes to Grace. Your secret work earns nothing."), isWrong: true },
};

function situationOf(race: Race): Pick<Reply, "title" | "text"> {
  const score = scoreOf(race);
  if (canWin(race, score)) return { title: t("You are ahead!"), text: t("You have the bicycle and the longer chain. Publish it now.") };
  if (race.blocks === mostBlocks) return { title: t("Time is up"), text: t("You cannot pay for more electricity.") };
  if (score.theirs < race.confirmations) return { title: t("Grace waits for confirmations"), text: t("Each public block is a confirmation. Mine secretly until she delivers.") };
  const text = score.own === score.theirs ? t("A tie is not enough. You need one more block.") : t("Your chain must be longer than theirs when you publish it.");
  return { title: t("The bicycle is yours. Now get the coin back."), text };
}

function RacePicture({ run, race }: { run: Run; race: Race }): ReactNode {
  const { own, theirs } = chainsOf(run, race.blocks);
  const outcome = outcomeOf(race);
  const isUndone = outcome === "won" || outcome === "early";
  const isDelivered = theirs.length >= race.confirmations;
  const shown = (blocks: Block[], counts: boolean, payee: number): LaneBlock[] => {
    if (outcome) return blocks.map((block) => ({ ...block, state: counts ? undefined : "stale" }));
    const payments = Array.from(run.payments.keys()).filter((payment) => blocks.length === 0 && run.payments[payment].outputs[0].owner === payee);
    return [...blocks, { state: "open", payments }];
  };
  const town = (
    <>
      <Actor caption={t("They mine {percent} %", { percent: 100 - race.percent })}>
        <Crowd people={others.filter((who) => who !== keeper)} mood={isUndone ? "shocked" : "calm"} />
      </Actor>
      <Shop keeper={keeper} mood={isUndone ? "angry" : isDelivered ? "glad" : "unsure"} sign={isUndone ? t("Not paid") : isDelivered ? t("✓ Paid") : t("Confirmations: {seen}/{wanted}", { seen: theirs.length, wanted: race.confirmations })} />
    </>
  );
  const hideout = (
    <>
      <Actor caption={race.end === "published" ? t("You: {percent} %", { percent: race.percent }) : t("You, secretly: {percent} %", { percent: race.percent })}>
        <Face who={you} mood={canWin(race, scoreOf(race)) && outcome !== "abandoned" ? "glad" : outcome ? "sad" : theirs.length > own.length + 1 ? "unsure" : "sly"} />
        {isUndone && <Coin amount={`${price}`} />}
      </Actor>
      <div className={isDelivered ? "loot" : "loot awaited"} role="img" aria-label={isDelivered ? t("You have the bicycle") : t("You have no bicycle")}>
        <Thing name="bicycle" />
      </div>
    </>
  );
  return <Lanes run={run} theirs={{ blocks: shown(theirs, !isUndone, keeper), cast: town }} own={{ blocks: shown(own, isUndone, you), cast: hideout }} />;
}

interface RunningProps extends Pick<StepProps, "run" | "give"> {
  race: Race;
  /** Takes the place of the usual reply to a win. */
  win?: Reply;
}

const answerOf = (race: Race): string => [termsText(race), race.seed, race.blocks, race.end].join(" ");

function Running({ run, give, race, win = replies.won }: RunningProps): ReactNode {
  const [score, outcome] = [scoreOf(race), outcomeOf(race)];
  const [chance, isAhead] = [chanceOf(race, score), canWin(race, score)];
  const mine = (): void => give(answerOf({ ...race, blocks: race.blocks + 1 }));
  const publish = (): void => give(answerOf({ ...race, end: "published" }));
  const giveUp = (): void => give(answerOf({ ...race, end: "abandoned" }));
  return (
    <Task
      {...situationOf(race)}
      hint={t("Publish when you have the bicycle and the longer chain.")}
      advance={isAhead ? publish : chance < hopeless && race.blocks > 0 ? giveUp : mine}
      reply={outcome && (outcome === "won" ? win : replies[outcome])}
      picture={<RacePicture run={run} race={race} />}
    >
      {!outcome && (
        <>
          {race.blocks < mostBlocks && <HoldButton label={t("Hold to mine")} press={mine} pauses={isAhead} />}
          <button type="button" className={isAhead ? "primary" : undefined} disabled={score.own === 0} onClick={publish}>
            {t("Publish")}
          </button>
          <button type="button" onClick={giveUp}>
            {t("Give up")}
          </button>
          <p className="chance" role="status">
            {t("Chance to win: {share}", { share: shareText(chance) })}
            <i style={{ backgroundSize: `${100 * chance}%` }} />
          </p>
        </>
      )}
    </Task>
  );
}

/** Each race of each student has its own luck. */
const newSeed = (): number => 1 + Math.floor(Math.random() * seeds.max);

function Attack({ run, answer, give }: StepProps): ReactNode {
  const [plan, setPlan] = useState<Race>({ ...raceOf(answer, firstTerms), blocks: 0, end: undefined });
  if (answer !== undefined) return <Running run={run} give={give} race={raceOf(answer, firstTerms)} />;
  const begin = (): void => give(answerOf({ ...plan, seed: newSeed() }));
  return (
    <Task
      title={t("Race them in secret")}
      text={t("Buy Grace's bicycle. Your secret chain pays that coin to yourself. Your hash rate is your share of mining.")}
      hint={t("Publish when you have the bicycle and the longer chain.")}
      advance={begin}
      reply={false}
      picture={<RacePicture run={run} race={plan} />}
    >
      <TermSliders terms={plan} set={(terms) => setPlan({ ...plan, ...terms })} />
      <MainButton label={t("Pay Grace")} press={begin} />
    </Task>
  );
}

/** Each student can win here. The race opens above half of the hash rate, and at 55 % most seeds win in time. */
function Majority({ run, answer, give }: StepProps): ReactNode {
  const race = raceOf(answer, lastTerms);
  const win = { title: t("A majority takes it back"), text: t("You have bicycle and coin. Like the bank, a majority can undo payments. But it cannot forge a signature.") };
  if (hasBegun(answer)) return <Running run={run} give={give} race={race} win={win} />;
  const isMajority = race.percent > 50;
  const begin = (): void => {
    let seed = newSeed();
    while (!isWinnable(race, seed, patience)) seed = 1 + (seed % seeds.max);
    give(answerOf({ ...race, seed }));
  };
  return (
    <Task
      title={t("When does waiting fail?")}
      text={isMajority ? t("You mine faster than all others together, so you only need time. Now race again.") : t("Buy more computers. Raise your hash rate until no number of confirmations can save Grace.")}
      hint={t("When do you mine faster than all others together?")}
      advance={isMajority ? begin : () => give(termsText({ ...race, percent: 60 }))}
      reply={false}
      picture={<Hundred terms={race} />}
    >
      <TermSliders terms={race} set={(terms) => give(termsText(terms))} />
      {isMajority && <MainButton label={t("Pay Grace")} press={begin} />}
    </Task>
  );
}

function deed(answers: Answers): string | undefined {
  const race = raceOf(answers.attack, firstTerms);
  const { own, theirs } = scoreOf(race);
  const score = `${own}:${theirs}`;
  const outcome = outcomeOf(race);
  const deeds = { won: t("Won the race {score}", { score }), early: t("Published too early"), tied: t("Tied the race {score}", { score }), short: t("Lost the race {score}", { score }), abandoned: t("Gave up at {score}", { score }) };
  return outcome && deeds[outcome];
}

export const attack: Step = {
  name: "attack",
  choice: (answers) => choiceOf(raceOf(answers.attack, firstTerms)),
  at: slot(1),
  View: Attack,
  deed,
  isWon: (answers) => wonPercentOf(answers.attack) !== undefined,
  badge: { thing: "bicycle" },
};

export const majority: Step = {
  name: "majority",
  choice: (answers) => choiceOf(raceOf(hasBegun(answers.majority) ? answers.majority : undefined, lastTerms)),
  at: slot(1),
  View: Majority,
  deed(answers) {
    const percent = wonPercentOf(answers.majority);
    return percent !== undefined && t("Won with {percent} %", { percent });
  },
  badge: { thing: "bicycle" },
};
