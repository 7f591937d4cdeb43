// SPDX-License-Identifier: Apache-2.0
import { blockNames } from "../../branches";
import { payerAndPayee } from "../../chain/owners";
import type { Run } from "../../moment";
import { shareText } from "../../texts";
import { confirmationOf, firstOf, nameOf } from "../facts";
import { classroom, type Lesson, type Scene } from "../lesson";

const choice = classroom(1, ["attack.kind=double-spend"]);

/** The first moment at which a participant has seen both payments. */
function meeting(run: Run): Scene | null {
  const both = firstOf(run, "doubleSpend");
  if (!both) return null;
  const [kept, refused] = [both.payment, both.refused].map((payment) => payerAndPayee(run.world, run.payments[payment]));
  return {
    at: both.at,
    followed: { kind: "payment", number: both.payment },
    facts: `${kept.from} has signed two payments of one coin: A to ${kept.to}, and B to ${refused.to}. They meet at ${nameOf(run, both.who)}.`,
  };
}

function decision(run: Run): Scene | null {
  const both = firstOf(run, "doubleSpend");
  for (const payment of both ? [both.payment, both.refused] : []) {
    const confirmed = confirmationOf(run, payment);
    if (!confirmed) continue;
    const { from, to } = payerAndPayee(run.world, run.payments[payment]);
    return {
      at: confirmed.at,
      selection: { kind: "payment", number: payment },
      facts: `Block ${blockNames(run)[confirmed.block]} contains ${from}'s payment to ${to}, and not the other one.`,
    };
  }
  return null;
}

export const doubleSpending: Lesson = {
  title: "Double spending",
  goal: "Why nobody can use the same coin twice, although a coin is only data.",
  steps: [
    {
      label: "Show the two payments",
      choice,
      view: "network",
      find: meeting,
      text: "Each of them alone is valid.",
      task: "Press play, and see who keeps which.",
      question: "What does a participant do with the second?",
      answer: "It keeps the payment that came first, and refuses the other. So participants disagree until a block decides.",
    },
    {
      label: "Show the decision",
      choice,
      view: "chain",
      find: decision,
      text: "A miner takes the payment that it has in its mempool.",
      question: "Could a later block still contain the other payment?",
      answer: "Not in this chain. The coin is spent there. A block that spends it again breaks a rule, and everybody refuses it.",
    },
    {
      label: "Let {attacker} cheat this shop",
      choice: classroom(2, ["attack.kind=race"]),
      view: "figures",
      find: ({ now, result }: Run): Scene | null => {
        const odds = result?.attack?.odds;
        return odds === undefined ? null : { at: now, facts: `This attack on a shop succeeds in ${shareText(odds)} of all tries, by theory.` };
      },
      text: "The shop is in a hurry, and hands over the goods as soon as the payment is in its mempool.",
      question: "How can the shop protect itself?",
      answer: "It waits until the payment is in a block. For much money it waits for several blocks.",
    },
  ],
};
