// SPDX-License-Identifier: Apache-2.0
// Part 6: the network is cut, both sides mine, and the longer chain wins.
import type { ReactNode } from "react";
import { amountText, balancesAt, chainTo, type Moment, Replay, type Run } from "../../moment";
import { genesis } from "../../numbers";
import type { Choice, Link, ParticipantNumber } from "../../protocol";
import type { Mood } from "../drawings/face";
import { type Branch, Branches } from "../pictures/branches";
import { type Mark, People } from "../pictures/people";
import { usePlayback } from "../playback";
import type { Answers, Part, StepProps } from "../step";
import { Prediction, Task } from "../task";
import { alice, before, bob, carol, dave, everybody, grace, heidi, nameOf, present, quietClassroom, slot, spanOf, you } from "../world";

const cuts: Link[] = [[alice, bob], [bob, carol], [carol, dave]];
const mostOnASide = 4;
const exampleMiners = [you, alice, grace];

const cutOf = (answers: Answers): Link => cuts.find((_, index) => `${index}` === answers.cut) ?? cuts[1];

/** 0 for the student's side, and 1 for the other. */
const sideOf = (answers: Answers, who: ParticipantNumber): number => Number(who <= cutOf(answers)[0] || who === grace || who === heidi);

const countsOf = (answers: Answers, miners: ParticipantNumber[]): number[] => [0, 1].map((side) => miners.filter((who) => sideOf(answers, who) === side).length);

function isDecided(answers: Answers, miners: ParticipantNumber[]): boolean {
  const [here, there] = countsOf(answers, miners);
  return here > 0 && there > 0 && here !== there;
}

/** Who may mine next. */
const candidatesOf = (answers: Answers, miners: ParticipantNumber[]): ParticipantNumber[] =>
  isDecided(answers, miners) ? [] : everybody.filter((who) => countsOf(answers, miners)[sideOf(answers, who)] < mostOnASide);

/** Those whom the student has let mine so far, in their order. The answer has a digit for each. */
function chosenMiners(answers: Answers): ParticipantNumber[] {
  const miners: ParticipantNumber[] = [];
  for (const digit of answers.sides ?? "") miners.push(...candidatesOf(answers, miners).filter((who) => `${who}` === digit));
  return miners;
}

const finalMiners = (answers: Answers): ParticipantNumber[] => (isDecided(answers, chosenMiners(answers)) ? chosenMiners(answers) : exampleMiners);

/** The link is cut in slot 0, each miner has a slot, and the next one mends the link. */
function choiceOf(answers: Answers, miners: ParticipantNumber[]): Choice {
  const [participant, neighbour] = cutOf(answers);
  return quietClassroom([
    { kind: "disconnect", at: slot(0), participant, neighbour },
    ...miners.map((miner, index) => ({ kind: "mine", at: slot(index + 1), participant: miner }) as const),
    { kind: "reconnect", at: slot(miners.length + 1), participant, neighbour },
  ]);
}

const sides = [{ name: "Your side", look: "first" }, { name: "Other side", look: "second" }] as const;

interface SidesProps extends Pick<StepProps, "run" | "answers"> {
  moment: Moment;
  choosable?: ParticipantNumber[];
  choose?: (who: ParticipantNumber) => void;
}

function Sides({ run, answers, moment, ...choosing }: SidesProps): ReactNode {
  const minerOf = (block: typeof genesis): ParticipantNumber => present(run.blocks[block].miner, "miner");
  const markOf = (who: ParticipantNumber): Mark | null => {
    const tip = moment.tips[who];
    if (tip === genesis) return null;
    const { look, name } = sides[sideOf(answers, minerOf(tip))];
    return { sign: `${run.blocks[tip].height}`, look, meaning: `follows block ${run.blocks[tip].height} of the chain “${name}”` };
  };
  const followed = new Set(moment.tips.flatMap((tip) => chainTo(run.blocks, tip)));
  const branches = sides.map((side, index): Branch => {
    const blocks = Array.from(moment.known).filter((block) => block !== genesis && sideOf(answers, minerOf(block)) === index);
    return { ...side, miners: blocks.map(minerOf), isStale: !blocks.some((block) => followed.has(block)) };
  });
  const moodOf = (who: ParticipantNumber): Mood => {
    const mined = branches.find(({ miners }) => miners.includes(who));
    return !mined ? "calm" : mined.isStale ? "sad" : "glad";
  };
  return (
    <div className="sides">
      <People shown={{ run, moment }} markOf={markOf} moodOf={moodOf} {...choosing} />
      <Branches branches={branches} />
    </div>
  );
}

function Cut({ run, answers, answer, give }: StepProps): ReactNode {
  const { moment } = usePlayback(run, before(answer === undefined ? 0 : 1));
  const [here, there] = countsOf(answers, everybody);
  return (
    <Task
      title="Cut the network"
      text="Start afresh. Cables break, and governments block the internet. Which link do you cut?"
      hint="Click any scissors in the picture."
      reply={answer !== undefined && { title: "Two networks now", text: `Your side has ${here} people, and the other has ${there}. No payment and no block can cross.`, bitcoin: "In Bitcoin, each computer has many links, so this is rare." }}
      picture={
        <People
          shown={{ run, moment }}
          moodOf={(who) => (who === you ? "sly" : answer !== undefined && cutOf(answers).includes(who) ? "shocked" : "calm")}
          cuttable={answer === undefined ? cuts : []}
          cut={(index) => give(`${index}`)}
        />
      }
    />
  );
}

function MineApart({ run, answers, give }: StepProps): ReactNode {
  const miners = chosenMiners(answers);
  const { moment, isOver } = usePlayback(run, miners.length === 0 ? before(1) : spanOf(run, miners.length), 2.5);
  const [here, there] = countsOf(answers, miners);
  const wanted = here === there ? "It is a tie. Choose one more miner." : here === 0 ? "Now choose a miner on your side." : "Now choose a miner on the other side.";
  return (
    <Task
      title="Both sides go on mining"
      text={miners.length === 0 ? "Choose who finds the next block. Everybody will show the length of their chain." : isDecided(answers, miners) ? "Mining …" : wanted}
      hint="Click people in the picture until both sides have blocks, and one side has more."
      isBusy={!isOver}
      reply={isDecided(answers, miners) && isOver && { title: "Two histories", text: `Your side's chain has length ${here}, and the other has length ${there}. Both obey every rule. That is a fork.` }}
      picture={<Sides run={run} answers={answers} moment={moment} choosable={candidatesOf(answers, miners)} choose={(who) => give([...miners, who].join(""))} />}
    />
  );
}

/** The moments just before and after the link is mended. */
function healOf(run: Run, answers: Answers): Moment[] {
  const number = finalMiners(answers).length + 1;
  return [before(number), spanOf(run, number)].map(([, at]) => new Replay(run).at(at));
}

function Heal(props: StepProps): ReactNode {
  const { run, answers, answer } = props;
  const [cut, healed] = healOf(run, answers);
  const { moment, isOver } = usePlayback(run, [cut.at + (answer === undefined ? 0 : 1), answer === undefined ? cut.at : healed.at]);
  const tip = healed.tips[you];
  const followers = healed.tips.filter((one) => one === tip).length;
  const won = sideOf(answers, present(run.blocks[tip].miner, "miner"));
  return (
    <Prediction
      {...props}
      title="Heal the network"
      text="The link is about to be mended. Which chain will everybody follow?"
      hint="Which chain took more work?"
      options={["My side's", "The other side's", "Both stay"]}
      right={won}
      isBusy={!isOver}
      truth={{
        text: won === 0
          ? `All ${followers} follow your side's chain. The longest chain wins: it holds the most work.`
          : `All ${followers} follow the other side's chain. The longest chain wins: it holds the most work.`,
        bitcoin: "In Bitcoin, blocks differ in work, so the work is counted.",
      }}
      picture={<Sides run={run} answers={answers} moment={moment} />}
    />
  );
}

function Lost(props: StepProps): ReactNode {
  const { run, answers } = props;
  const [cut, healed] = healOf(run, answers);
  const loser = present(finalMiners(answers).find((who) => cut.tips[who] !== healed.tips[who]), "stale block");
  const [had, has] = [cut, healed].map(({ tips }) => amountText(balancesAt(run, tips[loser]).get(loser) ?? 0));
  return (
    <Prediction
      {...props}
      title="And the shorter chain?"
      text={loser === you ? "You mined on it, and earned a reward. What happens to that?" : `${nameOf(loser)} mined on it, and earned a reward. What happens to that?`}
      hint="A coin exists only if the ledger says so."
      options={["It stays", "It is gone"]}
      right={1}
      truth={{ text: `The miner's balance fell from ${had} to ${has} BZT. A longer chain undoes blocks, with all that is in them. Could you use that to cheat?` }}
      picture={<Sides run={run} answers={answers} moment={healed} />}
    />
  );
}

const whole = (answers: Answers): Choice => choiceOf(answers, finalMiners(answers));

function deed(answers: Answers): string | false {
  const [here, there] = countsOf(answers, chosenMiners(answers));
  return isDecided(answers, chosenMiners(answers)) && `Forked the chain ${here}:${there}`;
}

export const cut: Part = {
  title: "Cut",
  steps: [
    { name: "cut", choice: whole, example: "1", View: Cut },
    { name: "sides", choice: (answers) => choiceOf(answers, chosenMiners(answers)), at: slot(1), example: exampleMiners.join(""), View: MineApart, badge: { thing: "scissors", deed } },
    { name: "heal", choice: whole, at: slot(1), View: Heal },
    { name: "lost", choice: whole, at: slot(1), View: Lost },
  ],
};
