// SPDX-License-Identifier: Apache-2.0
import { fatesOf } from "../../fates";
import type { Run } from "../../moment";
import { genesis } from "../../numbers";
import type { BlockNumber } from "../../protocol";
import { firstOf } from "../facts";
import { classroom, lesson } from "../lesson";

const choice = classroom(1, "attack.kind=majority");

/** When the attacker's secret branch first makes somebody leave a block, and which one. */
function takeover(run: Run): { at: number; loser: BlockNumber } | undefined {
  const fates = fatesOf(run);
  const tips = run.world.participants.map(() => genesis);
  for (const event of run.events) {
    if (event.kind !== "tip") continue;
    const before = tips[event.who];
    tips[event.who] = event.block;
    const isAttacker = run.world.participants[event.who].isAttacker;
    if (!isAttacker && fates[before] === "stale" && fates[event.block] === "main")
      return { at: event.at, loser: before };
  }
  return undefined;
}

export const majority = lesson(
  "A majority",
  "The limit of the design: what somebody can do who has more computers than all others together.",
  [
    {
      text:
        "Judy has 60 % of the hash rate. Judy pays somebody, who waits for three confirmations. At the same time " +
        "Judy mines blocks in secret, in which this payment does not exist.",
      scene: {
        label: "Show the moment before",
        choice,
        view: "chain",
        find: (run) => {
          const found = takeover(run);
          return found ? { at: found.at - 0.01, selection: { kind: "block", number: found.loser } } : null;
        },
      },
      lookFor: "Blocks with a dashed border. Only Judy has them.",
      question: "Do the others have any way to see the secret branch?",
      answer: "No. Until Judy publishes it, the chain looks as it always does.",
    },
    {
      text: "Now Judy publishes the secret branch. It has more work than the public one.",
      scene: {
        label: "Show the moment after",
        choice,
        view: "chain",
        find: (run) => {
          const found = takeover(run);
          return found ? { at: found.at + 1, selection: { kind: "block", number: found.loser } } : null;
        },
      },
      lookFor: "Which blocks are stale now, and whose they were.",
      question: "Why do the honest participants follow the attacker?",
      answer:
        "They follow the valid chain with the most work, whoever has made it. All blocks in the branch are valid. So " +
        "the payment is undone, although it had three confirmations.",
    },
    {
      text: "See what the attack has changed for each participant.",
      scene: {
        label: "Compare with the same run without the attack",
        choice,
        view: "compare",
        find: (run) => {
          const found = takeover(run);
          return found ? { at: found.at + 1, selection: null } : null;
        },
      },
      lookFor: "The table of balances, and the payments that were undone.",
      question: "Could Judy also take coins of others?",
      answer:
        "No. For that Judy would need their signatures. More work helps only to undo payments, not to forge them.",
    },
    {
      text: "Break the attack: take away most of Judy's computers.",
      scene: {
        label: "Give Judy 10 % of the hash rate",
        choice: classroom(1, "attack.kind=majority", "attack.hash_share=0.1"),
        view: "figures",
        find: (run) => (run.isOver ? { at: firstOf(run, "agreed")?.at ?? 0, selection: null } : null),
      },
      lookFor: "Whether the attack succeeded, and its chance by theory.",
      question: "The payee waits for six confirmations instead of three. What changes?",
      answer:
        "With 10 % of the hash rate an attack succeeds in about 2 of 100 tries against three confirmations, and in " +
        "less than 1 of 1,000 against six.",
    },
  ],
);
