// SPDX-License-Identifier: Apache-2.0
import type { Run } from "../../moment";
import type { BlockNumber, EventOf, PaymentNumber } from "../../protocol";
import { confirmationOf, firstOf, nameOf, paymentText } from "../facts";
import { classroom, lesson } from "../lesson";

const choice = classroom(1, "attack.kind=double-spend");

/** The first two payments of one coin that somebody saw. */
const rivals = (run: Run): EventOf<"doubleSpend"> | undefined => firstOf(run, "doubleSpend");

/** The one of the two that gets into the chain. */
function winnerOf(run: Run): { payment: PaymentNumber; block: BlockNumber; at: number } | undefined {
  const both = rivals(run);
  if (!both) return undefined;
  for (const payment of [both.payment, both.refused]) {
    const confirmed = confirmationOf(run, payment);
    if (confirmed) return { payment, ...confirmed };
  }
  return undefined;
}

export const doubleSpending = lesson(
  "Double spending",
  "Why nobody can use the same coin twice, although a coin is only data.",
  [
    {
      text: (run) => {
        const both = rivals(run);
        if (!both) return "A coin is only data, and data can be copied. So an attacker tries to spend one coin twice.";
        return (
          `Judy signs two payments of the same coin: ${paymentText(run, both.payment)}, and ` +
          `${paymentText(run, both.refused)}. Judy sends them out at the same moment.`
        );
      },
      scene: {
        label: "Show the two payments",
        choice,
        view: "network",
        find: (run) => {
          const both = rivals(run);
          return both ? { at: both.at, selection: { kind: "participant", number: both.who } } : null;
        },
      },
      lookFor: "The place where the two payments meet.",
      question: "What does a participant do when the second payment arrives?",
      answer: (run) => {
        const both = rivals(run);
        const who = both ? nameOf(run, both.who) : "It";
        return (
          `${who} keeps the payment that came first, and refuses the other. It also knows now that somebody tries to ` +
          "cheat."
        );
      },
    },
    {
      text: "For a moment participants disagree: some have the one payment, and some the other. A block decides.",
      scene: {
        label: "Show the decision",
        choice,
        view: "chain",
        find: (run) => {
          const winner = winnerOf(run);
          return winner ? { at: winner.at, selection: { kind: "payment", number: winner.payment } } : null;
        },
      },
      task: "Search for Judy, and open the payment in the history.",
      lookFor: "Only one of the two payments is in a block.",
      question: "Could a later block still contain the other payment?",
      answer: "No. The coin is spent now. A block that spends it again breaks a rule, and everybody refuses it.",
    },
    {
      text: "A shop is in a hurry. It hands over the goods when the payment is in its pool, and waits for no block.",
      scene: {
        label: "Let Judy cheat this shop",
        choice: classroom(2, "attack.kind=race"),
        view: "figures",
        find: (run) => (run.isOver ? { at: run.now, selection: null } : null),
      },
      task: "Try other seeds: “Try an attack”, then “Settings”.",
      lookFor: "Whether the attack succeeded, and how often it does by theory.",
      question: "How can the shop protect itself?",
      answer: "It waits until the payment is in a block. For much money it waits for several blocks.",
    },
  ],
);
