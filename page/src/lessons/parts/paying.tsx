// SPDX-License-Identifier: Apache-2.0
// Part 3: signatures and gossip.
import type { ReactNode } from "react";
import type { Choice, ParticipantNumber } from "#messages/run";
import { t } from "../../language/language";
import type { EventOf, Run } from "../../moment";
import { delayText } from "../../texts";
import { type Mark, People } from "../pictures/people";
import { usePlayback } from "../playback";
import type { Answers, Part, StepProps } from "../step";
import { Task } from "../task";
import { alice, before, bezants, dave, grace, nameOf, others, personIn, present, quietClassroom, slot, spanOf, you } from "../world";
import { sign } from "./signing";

const payeeOf = (answers: Answers): ParticipantNumber => personIn(answers.pay, others, grace);
const cheatedOf = (answers: Answers): ParticipantNumber => personIn(answers.steal, others, dave);

const choice = (answers: Answers): Choice =>
  quietClassroom([
    { kind: "pay", at: slot(0), participant: you, payee: payeeOf(answers), amount: bezants(3) },
    { kind: "hand", at: slot(1), participant: you, payee: cheatedOf(answers), amount: bezants(8), owner: alice },
  ]);

const paidIn = (run: Run): EventOf<"paid"> => present(run.events.find((event) => event.kind === "paid"), "payment");

function Pay({ run, answers, answer, give }: StepProps): ReactNode {
  const { moment, isOver } = usePlayback(run, answer === undefined ? before(0) : spanOf(run, 0));
  const { payment, at } = paidIn(run);
  const markOf = (who: ParticipantNumber): Mark | null => (moment.pools[who].has(payment) ? { sign: "✓", look: "payment", meaning: t("has your payment") } : null);
  const holders = moment.pools.filter((pool) => pool.has(payment)).length;
  return (
    <Task
      title={t("Pay without a bank")}
      text={t("All ten keep the ledger. You own a coin of 10 BZT. Choose whom to pay 3 BZT.")}
      hint={t("Click anybody in the picture.")}
      isBusy={!isOver}
      reply={
        answer !== undefined && isOver && {
          title: t("Sent to {name}", { name: nameOf(payeeOf(answers)) }),
          text: t("Each checked your signature and told its neighbours. After {time}, all {people} had the payment.", { time: delayText(moment.at - at), people: holders }),
          bitcoin: t("In Bitcoin, thousands of computers do this."),
        }
      }
      picture={<People shown={{ run, moment }} markOf={markOf} moodOf={(who) => (markOf(who) ? "glad" : "calm")} thingOf={(who) => who === you && "key"} choosable={answer === undefined ? others : []} choose={(who) => give(`${who}`)} />}
    />
  );
}

function Steal({ run, answers, answer, give }: StepProps): ReactNode {
  const { moment } = usePlayback(run, answer === undefined ? before(1) : spanOf(run, 1));
  const refusers = Array.from(moment.refusedPayments.values()).flatMap(({ by }) => Array.from(by));
  const markOf = (who: ParticipantNumber): Mark | null => (refusers.includes(who) ? { sign: "✕", look: "refused", meaning: t("has refused it") } : null);
  return (
    <Task
      title={t("Spend Alice's coin")}
      text={t("The ledger shows Alice's coin too. Go shopping with it, and sign with your own key. Choose a seller.")}
      hint={t("Click anybody in the picture.")}
      isBusy={answer !== undefined && refusers.length === 0}
      reply={
        refusers.length > 0 && {
          title: t("{name} refuses it", { name: nameOf(refusers[0]) }),
          text: t("Everybody can check a signature with the owner's public key. Yours does not fit, so the payment goes no further. Only Alice's secret key can spend her coin."),
        }
      }
      picture={
        <People
          shown={{ run, moment }}
          markOf={markOf}
          moodOf={(who) => (refusers.includes(who) ? "angry" : who !== you ? "calm" : refusers.length > 0 ? "sad" : "sly")}
          thingOf={(who) => (who === you || who === alice) && "key"}
          handed={answer === undefined ? [] : [{ to: cheatedOf(answers), look: "refused" }]}
          choosable={answer === undefined ? others : []}
          choose={(who) => give(`${who}`)}
        />
      }
    />
  );
}

export const paying: Part = {
  title: t("Pay"),
  steps: [
    sign,
    { name: "pay", choice, example: `${grace}`, View: Pay },
    { name: "steal", choice, at: slot(1), example: `${dave}`, View: Steal },
  ],
};
