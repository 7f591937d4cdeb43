// SPDX-License-Identifier: Apache-2.0
// Part 6: the network is cut, both sides mine, and the longer chain wins.
import type { ReactNode } from "react";
import type { Choice, Link, ParticipantNumber } from "#messages/run";
import { plural, t } from "../../language/language";
import { chainTo, type Moment, Replay, type Run } from "../../moment";
import { genesis, paymentNumber } from "../../numbers";
import type { Mood } from "../drawings/face";
import { type Branch, Branches } from "../pictures/branches";
import { type Mark, People } from "../pictures/people";
import { usePlayback } from "../playback";
import type { Answers, Part, StepProps } from "../step";
import { Prediction, Task } from "../task";
import { alice, before, bezants, bob, carol, dave, erin, everybody, frank, grace, heidi, lineOf, nameOf, present, quietClassroom, slot, spanOf, you } from "../world";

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

/** Every cut leaves these payers and payees on their sides. A side's index is also the number of its payment. */
const sides = [
  { name: t("Your side"), look: "second", payer: erin, payee: frank },
  { name: t("Other side"), look: "first", payer: grace, payee: heidi },
] as const;

/** In slot 0 the link is cut, and each side makes a payment. Each miner has a slot, and the next one mends the link. A last block confirms what waits again. */
function choiceOf(answers: Answers, miners: ParticipantNumber[]): Choice {
  const [participant, neighbour] = cutOf(answers);
  return quietClassroom([
    { kind: "disconnect", at: slot(0), participant, neighbour },
    ...sides.map(({ payer, payee }, index) => ({ kind: "pay", at: slot(0) + 5 + index, participant: payer, payee, amount: bezants(2 + index) }) as const),
    ...miners.map((miner, index) => ({ kind: "mine", at: slot(index + 1), participant: miner }) as const),
    { kind: "reconnect", at: slot(miners.length + 1), participant, neighbour },
    { kind: "mine", at: slot(miners.length + 2), participant },
  ]);
}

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
    return { sign: `${run.blocks[tip].height}`, look, meaning: t("follows block {height} of the chain “{chain}”", { height: run.blocks[tip].height, chain: name }) };
  };
  const followed = new Set(moment.tips.flatMap((tip) => chainTo(run.blocks, tip)));
  const branches = sides.map((side, index): Branch => {
    const blocks = Array.from(moment.known).filter((block) => block !== genesis && sideOf(answers, minerOf(block)) === index);
    const payment = paymentNumber(index);
    return { ...side, miners: blocks.map(minerOf), isStale: !blocks.some((block) => followed.has(block)), line: lineOf(run, payment), isConfirmed: !moment.pools[side.payer].has(payment) };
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
  const text = plural(
    "Your side has {count} person, and the other has {there}. No payment and no block can cross.",
    "Your side has {count} people, and the other has {there}. No payment and no block can cross.",
    here,
    { there },
  );
  return (
    <Task
      title={t("Cut the network")}
      text={t("Start afresh. Cables break, and governments block the internet. Which link do you cut?")}
      hint={t("Click any scissors in the picture.")}
      reply={answer !== undefined && { title: t("Two networks now"), text, bitcoin: t("In Bitcoin, each computer has many links, so this is rare.") }}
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
  const wanted = here === there ? t("It is a tie. Choose one more miner.") : here === 0 ? t("Now choose a miner on your side.") : t("Now choose a miner on the other side.");
  return (
    <Task
      title={t("Both sides go on mining")}
      text={miners.length === 0 ? t("Choose who finds the next block. Everybody will show the length of their chain.") : isDecided(answers, miners) ? t("Mining …") : wanted}
      hint={t("Click people in the picture until both sides have blocks, and one side has more.")}
      isBusy={!isOver}
      reply={isDecided(answers, miners) && isOver && { title: t("Two histories"), text: t("Your side's chain has length {here}, and the other has length {there}. Both obey every rule. That is a fork.", { here, there }) }}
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
  const { run, answers, give } = props;
  // A guess is about one fork, and counts again when the student returns to that fork.
  const fork = `${cutOf(answers).join("")}:${finalMiners(answers).join("")}`;
  const [guess, guessedFork = fork] = props.answer?.split(" ") ?? [];
  const answer = guessedFork === fork ? (guess as string | undefined) : undefined;
  const [cut, healed] = healOf(run, answers);
  const { moment, isOver } = usePlayback(run, [cut.at + (answer === undefined ? 0 : 1), answer === undefined ? cut.at : healed.at]);
  const tip = healed.tips[you];
  const followers = healed.tips.filter((one) => one === tip).length;
  const won = sideOf(answers, present(run.blocks[tip].miner, "miner"));
  const values = { people: followers, name: nameOf(sides[1 - won].payer) };
  return (
    <Prediction
      answer={answer}
      give={(index) => give(`${index} ${fork}`)}
      title={t("Heal the network")}
      text={t("The link is about to be mended. Which chain will everybody follow?")}
      hint={t("Which chain took more work?")}
      options={[t("My side's"), t("The other side's"), t("Both stay")]}
      right={won}
      isBusy={!isOver}
      truth={{
        text: won === 0
          ? t("All {people} follow your side's chain, which holds more work. The shorter chain loses its rewards, and {name}'s payment is pending again.", values)
          : t("All {people} follow the other side's chain, which holds more work. The shorter chain loses its rewards, and {name}'s payment is pending again.", values),
        bitcoin: t("In Bitcoin, some blocks take more work, and count more."),
      }}
      picture={<Sides run={run} answers={answers} moment={moment} />}
    />
  );
}

const whole = (answers: Answers): Choice => choiceOf(answers, finalMiners(answers));

function deed(answers: Answers): string | false {
  const [here, there] = countsOf(answers, chosenMiners(answers));
  return isDecided(answers, chosenMiners(answers)) && t("Forked the chain {here}:{there}", { here, there });
}

export const cut: Part = {
  title: t("Cut"),
  steps: [
    { name: "cut", choice: whole, example: "1", View: Cut },
    { name: "sides", choice: (answers) => choiceOf(answers, chosenMiners(answers)), at: slot(1), example: exampleMiners.join(""), View: MineApart, deed, badge: { thing: "scissors" } },
    { name: "heal", choice: whole, at: slot(1), View: Heal },
  ],
};
