// SPDX-License-Identifier: Apache-2.0
import { partsOf } from "../../chain/owners";
import { delayText } from "../../chain/texts";
import type { Run } from "../../moment";
import { paymentNumber } from "../../numbers";
import type { PaymentNumber } from "../../protocol";
import { confirmationOf, firstOf, firstRound, lastToGet, nameOf, paymentText } from "../facts";
import { classroom, lesson } from "../lesson";

/** With this seed there is no fork. */
const choice = classroom(5);

const firstPayment = (run: Run): PaymentNumber => firstOf(run, "paid")?.payment ?? paymentNumber(0);

function payeeOf(run: Run, payment: PaymentNumber): string {
  const payee = partsOf(run.payments[payment]).paid[0]?.owner;
  return typeof payee === "number" ? nameOf(run, payee) : "the payee";
}

export const payment = lesson(
  "A payment",
  "How money moves without a bank, and what happens when a participant in the middle fails.",
  [
    {
      text: (run) =>
        run.payments.length === 0
          ? "Ten participants pay each other, and no bank helps them."
          : `${paymentText(run, firstPayment(run))}. No bank moves the money. The payer signs the payment and sends it ` +
            "to its peers. They check it and pass it on.",
      scene: {
        label: "Show the first payment",
        choice,
        view: "network",
        find: (run) => {
          const paid = firstOf(run, "paid");
          const transfer = run.transfers.find(({ what, number }) => what === "payment" && number === paid?.payment);
          if (!paid || !transfer) return null;
          return { at: (transfer.leaves + transfer.arrives) / 2, selection: { kind: "participant", number: paid.who } };
        },
      },
      task: "Press play, and stop when the payment has reached everybody.",
      lookFor: "Green dots on the links. Each is a copy of a payment.",
      question: "Who gets the first payment last?",
      answer: (run) => {
        const last = run.payments.length > 0 ? lastToGet(run, firstPayment(run)) : undefined;
        if (!last) return "The participant that is farthest from the payer.";
        return (
          `${nameOf(run, last.who)}, ${delayText(last.delay)} after the payer. Each step from peer to peer ` +
          "takes time."
        );
      },
    },
    {
      text: "Now everybody knows the payment, and keeps it in a pool of waiting payments. But it is in no block yet.",
      scene: {
        label: "Show where it waits",
        choice,
        view: "chain",
        find: (run) => {
          const last = run.payments.length > 0 ? lastToGet(run, firstPayment(run)) : undefined;
          return last ? { at: last.at, selection: { kind: "payment", number: firstPayment(run) } } : null;
        },
      },
      lookFor: "The sentence at the top right. It says in how many pools the payment waits.",
      question: "Does the payee have the money now?",
      answer: (run) =>
        `Not yet. ${run.payments.length > 0 ? payeeOf(run, firstPayment(run)) : "The payee"} has it when the payment ` +
        "is in a block. Until then the payer could still try to spend the same coin elsewhere.",
    },
    {
      text: "A miner has put the payment into a block, and all have this block.",
      scene: {
        label: "Show the block",
        choice,
        view: "chain",
        find: (run) => {
          const confirmed = run.payments.length > 0 ? confirmationOf(run, firstPayment(run)) : undefined;
          return confirmed ? { at: confirmed.at, selection: { kind: "block", number: confirmed.block } } : null;
        },
      },
      task: "Choose the payment in the list, then the payee's name below. Its history shows the money.",
      lookFor: "The number of confirmations. It grows by one with each block.",
      question: "Who decides that the payment is valid?",
      answer: "Everybody, each for itself. All check every payment by the same rules, so they come to the same result.",
    },
    {
      text: "Alice connects Grace and Heidi with all others. Break this: what happens to payments when Alice fails?",
      scene: {
        label: "Go to the start, with Alice chosen",
        choice,
        view: "network",
        find: firstRound,
      },
      task: "Press “Crash Alice”, and play. Alice is back after 15 seconds.",
      lookFor: "Grace and Heidi. Do payments from the right side reach them?",
      question: "Is the money of Grace and Heidi lost?",
      answer:
        "No. They only hear nothing new. When Alice is back they get what they have missed. Real participants have " +
        "many peers, so that one failure changes nothing.",
    },
  ],
);
