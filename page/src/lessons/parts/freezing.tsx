// SPDX-License-Identifier: Apache-2.0
// The last step of part 5: the student keeps a payment out of a block, and the next miner takes it.
import type { ReactNode } from "react";
import type { Choice, ParticipantNumber } from "#messages/run";
import { t } from "../../language/language";
import { chainTo, Replay } from "../../moment";
import { genesis, paymentNumber } from "../../numbers";
import { MainButton } from "../controls";
import { Copies, type Copy } from "../pictures/copies";
import type { Answers, Step, StepProps } from "../step";
import { Task } from "../task";
import { before, bezants, bob, dave, erin, lineOf, nameOf, present, quietClassroom, slot, you } from "../world";
import { frozenOf } from "./bank";

/** The student's link is cut until the student's block is found, so that this block lacks the payment. */
function choice(answers: Answers): Choice {
  const link = { participant: you, neighbour: dave };
  return quietClassroom([
    { kind: "disconnect", at: slot(0), ...link },
    { kind: "pay", at: slot(0) + 5, participant: frozenOf(answers), payee: bob, amount: bezants(3) },
    { kind: "mine", at: slot(1), participant: you },
    { kind: "reconnect", at: slot(2), ...link },
    { kind: "mine", at: slot(3), participant: erin },
  ]);
}

/** The slot before which the ledgers are shown, by the number of blocks. That number is the answer. */
const slots = [1, 3, 4];

function LeaveOut({ run, answers, answer, give }: StepProps): ReactNode {
  const blocks = ["1", "2"].indexOf(answer ?? "") + 1;
  const moment = new Replay(run).at(before(slots[blocks])[1]);
  const [payment, frozen] = [paymentNumber(0), frozenOf(answers)];
  const chainOf = (who: ParticipantNumber) => chainTo(run.blocks, moment.tips[who]).flatMap((block) => (block === genesis ? [] : [run.blocks[block]]));
  const holderIn = (who: ParticipantNumber) => chainOf(who).find(({ payments }) => payments.includes(payment));
  const copyOf = (who: ParticipantNumber): Copy => ({
    line: lineOf(run, payment),
    state: holderIn(who) ? "written" : who === you ? "refused" : "pending",
    look: holderIn(who) ? "payment" : who === you ? "second" : "first",
    mood: who === you ? (holderIn(who) ? "sad" : "sly") : who !== frozen ? "calm" : holderIn(who) ? "glad" : "unsure",
    note: <span>{chainOf(who).map((block) => <i key={block.height} className={block === holderIn(who) ? "tile holds" : "tile"}>{block.height}</i>)}</span>,
  });
  const [name, holder] = [nameOf(frozen), holderIn(you)];
  const advance = (): void => give(`${blocks + 1}`);
  return (
    <Task
      title={t("Freeze the money again")}
      text={blocks === 0 ? t("Start afresh. {name}'s payment is pending: it waits for a block. As a miner, you choose what goes into yours.", { name }) : t("All accept your block 1, and the payment is still pending. But who mines the next block?")}
      hint={t("Anybody may mine, and wants the fee.")}
      advance={advance}
      reply={holder && { title: t("You only delayed {name}", { name }), text: t("{miner} put the payment into block 2. A bank can freeze money for ever. Mining buys this: nobody alone picks the payments.", { miner: nameOf(present(holder.miner, "miner")) }) }}
      picture={<Copies copyOf={copyOf} />}
    >
      {!holder && <MainButton label={blocks === 0 ? t("Mine without it") : t("Let the others mine")} press={advance} />}
    </Task>
  );
}

export const leaveOut: Step = { name: "ignore", choice, at: slot(1), View: LeaveOut };
