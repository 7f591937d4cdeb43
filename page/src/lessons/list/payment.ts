// SPDX-License-Identifier: Apache-2.0
import { shortAmount } from "../../amounts";
import { blockNames } from "../../branches";
import { partsOf, paymentText, totalOf } from "../../chain/owners";
import { arrivalsOf, whereText } from "../../chain/spread";
import { balancesAt, type Run } from "../../moment";
import { participantNumber } from "../../numbers";
import type { EventOf } from "../../protocol";
import { finalChainOf } from "../../standings";
import { partsAt } from "../../story/reach";
import { reachText } from "../../story/stories";
import { delayText, timeText } from "../../texts";
import type { Traveller } from "../../view";
import { confirmationOf, firstOf, momentAt, nameOf, sceneAt } from "../facts";
import { classroom, type Lesson, type Scene } from "../lesson";

/** With this seed there is no fork. */
const choice = classroom(5);
/** It connects two others with the rest. */
const bridge = participantNumber(0);

/** Makes a scene about the first payment, if it reaches everybody. */
function ofFirstPayment(make: (run: Run, paid: EventOf<"paid">, last: { who: typeof bridge; at: number }) => Scene | null) {
  return (run: Run): Scene | null => {
    const paid = firstOf(run, "paid");
    if (!paid) return null;
    const followed: Traveller = { kind: "payment", number: paid.payment };
    const last = arrivalsOf(run, followed).at(run.world.participants.length - 1);
    const scene = last && make(run, paid, last);
    return scene ? { followed, ...scene } : null;
  };
}

function cutOff(run: Run): Scene | null {
  const stopped = firstOf(run, "stopped");
  if (!stopped) return null;
  const [largest] = partsAt(run, momentAt(run, stopped.at));
  const lost = firstOf(run, "mined", ({ who, block }) => who !== stopped.who && !largest.includes(who) && !finalChainOf(run).has(block));
  const reward = lost ? shortAmount(totalOf(run.blocks[lost.block].created)) : "";
  return {
    at: stopped.at,
    facts: `${nameOf(run, stopped.who)} has stopped. ${reachText(sceneAt(run, stopped.at))}`,
    answer: lost && `${nameOf(run, lost.who)} finds block ${blockNames(run)[lost.block]} and loses its reward of ${reward} BZT.`,
  };
}

export const payment: Lesson = {
  title: "A payment",
  goal: "How money moves without a bank, and what happens when a participant in the middle fails.",
  steps: [
    {
      label: "Show the first payment",
      choice,
      view: "network",
      find: ofFirstPayment((run, paid, last) => {
        const transfer = run.transfers.find(({ what, number }) => what === "payment" && number === paid.payment);
        return {
          at: transfer ? (transfer.leaves + transfer.arrives) / 2 : paid.at,
          selection: { kind: "participant", number: paid.who },
          facts: `${paymentText(run, paid.payment)}.`,
          answer: `${nameOf(run, last.who)} gets it last, ${delayText(last.at - paid.at)} after the payer.`,
        };
      }),
      text: "No bank moves the money. The payer signs the payment and sends it to its peers, which check it and pass it on.",
      task: "Press play, and watch the ticks.",
      question: "Who gets it last?",
      answer: "Each step from peer to peer takes time.",
    },
    {
      label: "Show a signature",
      choice,
      view: "signature",
      find: ofFirstPayment((_, paid) => ({ at: paid.at })),
      text: "Only the owner of a secret key can make its signature. Everybody can check it with the public key.",
      task: "Change one digit of the amount.",
      question: "Can a peer alter a payment on its way?",
      answer: "No. A signature fits one payment and one key. The next peer would notice the change, and refuse the payment.",
    },
    {
      label: "Show where it waits",
      choice,
      view: "network",
      find: ofFirstPayment((run, paid, last) => {
        const moment = momentAt(run, last.at);
        const [{ owner }] = partsOf(run.payments[paid.payment]).paid;
        if (moment.known.size > 1) return null;
        return {
          at: last.at,
          facts: `${paymentText(run, paid.payment)}. ${whereText(run, moment, paid.payment)}`,
          answer: `At ${timeText(last.at)} ${nameOf(run, owner)} still has ${shortAmount(balancesAt(run, moment.tips[paid.who]).get(owner) ?? 0)} BZT.`,
        };
      }),
      text: "A mempool is a participant's list of payments that are in no block yet.",
      question: "Does the payee have the money now?",
      answer: "Money moves only when the payment is in a block. Until then the payer could try to spend the same coin elsewhere.",
    },
    {
      label: "Show its block",
      choice,
      view: "chain",
      find: ofFirstPayment((run, paid) => {
        const confirmed = confirmationOf(run, paid.payment);
        if (!confirmed) return null;
        return {
          at: confirmed.at,
          selection: { kind: "payment", number: paid.payment },
          facts: `${nameOf(run, run.blocks[confirmed.block].miner)} has put the payment into block ${blockNames(run)[confirmed.block]}.`,
        };
      }),
      text: "Its block and each block after it count as one confirmation.",
      task: "Press play, and watch their number.",
      question: "Who decides that the payment is valid?",
      answer: "Everybody, each for itself. All check every payment by the same rules, so they come to the same result.",
    },
    {
      label: "Show the crash",
      choice: classroom(5, [], [
        { kind: "restart", at: 16, participant: bridge },
        { kind: "crash", at: 1, participant: bridge },
      ]),
      view: "network",
      find: cutOff,
      text: "Real participants have many peers, so that one crash cuts nobody off.",
      task: "Press play.",
      question: "What can those lose who are cut off?",
      answer: "Old coins are safe. But a block that few hear of becomes stale, and its reward goes with it.",
    },
  ],
};
