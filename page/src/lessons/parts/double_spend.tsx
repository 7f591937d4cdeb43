// SPDX-License-Identifier: Apache-2.0
// The run of parts 4 and 5: the student hands one coin to two sellers, and then mines a block.
import type { ReactNode } from "react";
import type { Action, Choice, ParticipantNumber, PaymentNumber } from "#messages/run";
import { t } from "../../language/language";
import { chainTo, type Moment, type Run } from "../../moment";
import type { Mood } from "../drawings/face";
import { Coin } from "../drawings/things";
import { type Mark, People } from "../pictures/people";
import type { Answers } from "../step";
import { bezants, grace, ivan, lineOf, nameOf, others, present, quietClassroom, slot, you } from "../world";

/** The sellers whom the student has chosen so far. The answer is "FIRST,SECOND". */
export const chosenSellers = ({ twice = "" }: Answers): ParticipantNumber[] =>
  Array.from(new Set(twice.split(","))).flatMap((text) => others.filter((who) => `${who}` === text)).slice(0, 2);

/** Both sellers, with examples for those that are not chosen. */
export function sellersOf(answers: Answers): [ParticipantNumber, ParticipantNumber] {
  const [first = grace, second = first === ivan ? grace : ivan] = chosenSellers(answers);
  return [first, second];
}

/** The seller whose payment the invented voters support, if any. The answer is "VOTERS SELLER". */
export const votedSeller = (answers: Answers): ParticipantNumber | undefined => sellersOf(answers).find((who) => `${who}` === answers.vote?.split(" ")[1]);

const price = bezants(8);

const handOver = (answers: Answers): Action[] => sellersOf(answers).map((payee) => ({ kind: "hand", at: slot(0), participant: you, payee, amount: price, owner: you }));

export const doubleSpend = (answers: Answers): Choice => quietClassroom(handOver(answers));

/** The student mines the payment that she voted for. She is cut off while both payments spread, and meanwhile her wallet signs that same payment again. */
export function minedVote(answers: Answers): Choice {
  const [payee, at, participant] = [votedSeller(answers), slot(0) + 50, you];
  const swap: Action[] = payee === undefined ? [] : [{ kind: "partition", at: slot(0) - 1, participants: [you] }, { kind: "pay", at, participant, payee, amount: price }, { kind: "heal", at: at + 1 }];
  return quietClassroom([...handOver(answers), ...swap, { kind: "mine", at: slot(1), participant }]);
}

export const sides = [{ sign: "A", look: "first" }, { sign: "B", look: "second" }] as const;

export const paymentTo = (run: Run, seller: ParticipantNumber): PaymentNumber =>
  present(Array.from(run.payments.keys()).find((payment) => lineOf(run, payment).payee === seller), "payment to the seller");

/** Which of the two payments a participant holds, waiting or in a block: 0, 1, or -1 for none. */
export function sideOf(run: Run, moment: Moment, sellers: ParticipantNumber[], who: ParticipantNumber): number {
  const held = [...moment.pools[who], ...chainTo(run.blocks, moment.tips[who]).flatMap((block) => run.blocks[block].payments)];
  return sellers.findIndex((seller) => held.includes(paymentTo(run, seller)));
}

interface Props {
  run: Run;
  moment: Moment;
  /** Those who are chosen. Nobody is paid before there are two. */
  sellers: ParticipantNumber[];
  choosable?: ParticipantNumber[];
  choose?: (who: ParticipantNumber) => void;
}

/** Who holds which payment. */
export function Camps({ run, moment, sellers, ...choosing }: Props): ReactNode {
  const markOf = (who: ParticipantNumber): Mark | null => {
    const side = sideOf(run, moment, sellers, who);
    return side === -1 ? null : { ...sides[side], meaning: t("holds the payment to {name}", { name: nameOf(sellers[side]) }) };
  };
  const isUnpaid = (seller: ParticipantNumber): boolean => ![-1, sellers.indexOf(seller)].includes(sideOf(run, moment, sellers, seller));
  const isDelivered = (seller: ParticipantNumber): boolean => sideOf(run, moment, sellers, seller) !== -1;
  const bicycles = sellers.map((seller) => ({ seller, isDelivered: isDelivered(seller), isUnpaid: isUnpaid(seller) }));
  const handed = sellers.map((to, side) => ({ to, look: sides[side].look })).filter(({ to }) => sellers.length === 2 && !isUnpaid(to));
  const moodOf = (who: ParticipantNumber): Mood => {
    if (sellers.includes(who)) return isUnpaid(who) ? "angry" : "glad";
    return who === you ? "sly" : "calm";
  };
  return (
    <>
      <People shown={{ run, moment }} markOf={markOf} moodOf={moodOf} bicycles={bicycles} handed={handed} {...choosing} />
      <p className="camps">
        {sellers.map((seller, side) => (
          <span key={seller} className={sides[side].look}>
            <Coin /> {t("{letter}: to {name}", { letter: sides[side].sign, name: nameOf(seller) })}
          </span>
        ))}
      </p>
    </>
  );
}
