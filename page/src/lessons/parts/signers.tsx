// SPDX-License-Identifier: Apache-2.0
// Part 8: named signers take the place of miners, and the student stops them.
import type { ReactNode } from "react";
import type { Action, Choice, ParticipantNumber, PaymentNumber } from "#messages/run";
import { t } from "../../language/language";
import type { Run } from "../../moment";
import { paymentNumber } from "../../numbers";
import { BlockCard } from "../drawings/block";
import { Face } from "../drawings/face";
import { Actor, Thing } from "../drawings/things";
import { LedgerLine } from "../pictures/ledger";
import type { Answers, Part, StepProps } from "../step";
import { Task } from "../task";
import { alice, bezants, bob, carol, dave, grace, lineOf, nameOf, slot, you } from "../world";

const named = [alice, bob, carol, dave];

/** Those whom the student has switched off, in their order. The answer has a digit for each. */
const offOf = (answers: Answers): ParticipantNumber[] => Array.from(new Set(answers.signers ?? "")).flatMap((digit) => named.filter((who) => `${who}` === digit)).slice(0, 2);

/** The student pays once at the start, and once after each signer has gone. All are linked, so that a signer's absence cuts nobody off. */
function choice(answers: Answers): Choice {
  const pay = (number: number): Action => ({ kind: "pay", at: slot(number) + 5, participant: you, payee: grace, amount: bezants(1 + number) });
  const actions = offOf(answers).flatMap((participant, index): Action[] => [{ kind: "crash", at: slot(index + 1), participant }, pay(index + 1)]);
  const settings = ["seed=1", `network.signers=${named.length}`, "topology.generator=complete", "workload.rounds=1", "workload.payments_per_round=0", `workload.spread_time=${slot(3)}s`];
  return { scenario: "classroom", settings, actions: [pay(0), ...actions] };
}

/** Those who have signed the block with this payment; none if it is still pending. */
const signersOf = (run: Run, payment: PaymentNumber): ParticipantNumber[] =>
  run.events.flatMap((event) => (event.kind === "certified" && event.at < slot(3) && run.blocks[event.block].payments.includes(payment) ? event.signers : []));

function StopSigners({ run, answers, give }: StepProps): ReactNode {
  const off = offOf(answers);
  const payment = paymentNumber(off.length);
  const signed = signersOf(run, payment);
  const isHalted = signed.length === 0;
  const signer = (who: ParticipantNumber): ReactNode => {
    const isOff = off.includes(who);
    const shared = { className: `person${isOff ? " off" : ""}${signed.includes(who) ? " marked payment" : ""}`, "data-sign": "✓", "aria-label": isOff ? `${nameOf(who)}: ${t("switched off")}` : signed.includes(who) ? `${nameOf(who)}: ${t("has signed")}` : nameOf(who) };
    const content = (
      <>
        <Face who={who} mood={isOff ? "sad" : isHalted ? "unsure" : "calm"} />
        <Thing name="key" />
        <span translate="no">{nameOf(who)}</span>
      </>
    );
    return isOff || isHalted ? <div key={who} role="img" {...shared}>{content}</div> : <button key={who} type="button" {...shared} onClick={() => give([...off, who].join(""))}>{content}</button>;
  };
  return (
    <Task
      title={off.length === 0 ? t("Signers in place of miners") : t("Three signers are enough")}
      text={off.length === 0 ? t("In a club, people know each other, so nobody can invent voters. A block needs three of four named signers, and no mining. Switch one off.") : t("You paid again, and the three others signed the block. Switch off another signer.")}
      hint={t("Click a signer in the picture.")}
      advance={() => give([...off, ...named.filter((who) => !off.includes(who)).slice(0, 1)].join(""))}
      reply={isHalted && { title: t("The chain waits"), text: t("Two signers cannot make a block. Clubs that use Bezant work this way: signing costs almost nothing, but you must trust the signers.") }}
      picture={
        <div className="trio">
          <Actor>
            <Face who={you} mood={isHalted ? "unsure" : "glad"} />
          </Actor>
          <div className="people signers" role="group" aria-label={t("Signers")}>
            {named.map(signer)}
          </div>
          <div className="signed-block first">
            <BlockCard key={off.length} height={off.length + 1} state={isHalted ? "stale" : undefined}>
              <LedgerLine line={lineOf(run, payment)} state={isHalted ? "pending" : "written"} />
            </BlockCard>
          </div>
        </div>
      }
    />
  );
}

export const signers: Part = {
  title: t("Signers"),
  steps: [{ name: "signers", choice, View: StopSigners, deed: (answers) => offOf(answers).length === 2 && t("The chain waits") }],
};
