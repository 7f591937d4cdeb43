// SPDX-License-Identifier: Apache-2.0
import { payerAndPayee } from "../../chain/owners";
import { movedText } from "../../compare/differences";
import { chainTo, type Run } from "../../moment";
import type { BlockNumber, ParticipantNumber, PaymentNumber } from "../../protocol";
import { finalChainOf, standingsAt } from "../../standings";
import { counted, shareText } from "../../texts";
import { firstWithBranches, momentAt, nameOf } from "../facts";
import { classroom, type Lesson, type Scene } from "../lesson";

const settings = ["attack.kind=majority", "attack.confirmations=2"];
/** With this seed the fork is short enough for a phone. */
const choice = classroom(24, settings);

interface Takeover {
  attacker: ParticipantNumber;
  victim: ParticipantNumber;
  /** The payment that is undone, and the block that has it. */
  payment: PaymentNumber;
  block: BlockNumber;
  /** Just before the attacker sends its branch, and when all are on one branch again. */
  before: number;
  after: number;
}

function takeoverIn(run: Run): Takeover | null {
  const attacker = run.world.participants.findIndex(({ isAttacker }) => isAttacker);
  const victim = run.result?.attack?.loss?.victim;
  const published = run.result?.attack?.story.find(({ kind }) => kind === "publication");
  if (attacker === -1 || victim === undefined || !published) return null;
  const before = (Math.round(published.at * 1e6) - 1) / 1e6;
  const isUndone = (payment: PaymentNumber): boolean =>
    run.payments[payment].inputs[0]?.owner === attacker && run.payments[payment].outputs.some(({ owner }) => owner === victim);
  const lost = chainTo(run.blocks, momentAt(run, before).tips[victim]).filter((block) => !finalChainOf(run).has(block));
  const block = lost.find((one) => run.blocks[one].payments.some(isUndone));
  const payment = block === undefined ? undefined : run.blocks[block].payments.find(isUndone);
  const after = firstWithBranches(run, 1, published.at, ({ tips }) => tips.every((tip) => finalChainOf(run).has(tip) && tip === tips[victim]));
  if (block === undefined || payment === undefined || after === undefined) return null;
  return { attacker, victim, payment, block, before, after };
}

function ofTakeover(make: (run: Run, takeover: Takeover) => Scene) {
  return (run: Run): Scene | null => {
    const takeover = takeoverIn(run);
    return takeover && { followed: { kind: "payment", number: takeover.payment }, ...make(run, takeover) };
  };
}

const shareOf = (run: Run, who: ParticipantNumber): string => `${nameOf(run, who)} has ${shareText(run.world.participants[who].hashShare)} of the hash rate.`;

export const majority: Lesson = {
  title: "A majority",
  goal: "The limit of the design: what somebody can do who has more computers than all others together.",
  steps: [
    {
      label: "Show the moment before",
      choice,
      view: "chain",
      find: ofTakeover((run, { attacker, payment, before }) => {
        const { standings } = standingsAt(run, momentAt(run, before));
        const secret = Array.from(standings).filter(([block, standing]) => standing === "secret" && run.blocks[block].miner === attacker);
        const { to } = payerAndPayee(run.world, run.payments[payment]);
        return {
          at: before,
          selection: { kind: "payment", number: payment },
          facts: `${shareOf(run, attacker)} It has paid ${to}, and has mined ${counted(secret.length, "secret block")} without this payment.`,
        };
      }),
      text: "Secret blocks are dashed.",
      question: "Can the others see the secret branch?",
      answer: "No. Until it is published, they see only that blocks come more slowly.",
    },
    {
      label: "Show the moment after",
      choice,
      view: "chain",
      find: ofTakeover((run, { attacker, block, after }) => ({
        at: after,
        selection: { kind: "block", number: block },
        facts: `${nameOf(run, attacker)} has published the branch, and the block with the payment is stale.`,
      })),
      text: "All blocks of both branches are valid.",
      question: "Why do honest participants follow the attacker?",
      answer: "They follow the valid chain with most work, and cannot tell who means well. So a confirmed payment is undone.",
    },
    {
      label: "Show what it gained",
      choice,
      view: "compare",
      find: ofTakeover((run, { after }) => ({ at: after, facts: `${movedText(run)}.` })),
      text: "The table shows the same world over many seeds, with an honest miner and with the attack.",
      question: "Could the attacker also take coins of others?",
      answer: "No. For that it would need their signatures. More work helps only to undo payments, not to forge them.",
    },
    {
      label: "Give {attacker} fewer computers",
      choice: classroom(1, [...settings, "attack.hash_share=0.1"]),
      view: "compare",
      find: (run: Run): Scene | null => {
        const attacker = run.world.participants.findIndex(({ isAttacker }) => isAttacker);
        return attacker === -1 ? null : { at: run.now, facts: shareOf(run, attacker) };
      },
      text: "A small attacker needs luck to overtake all others.",
      task: "Compare how often it succeeds with the theory.",
      question: "What changes if the payee waits for more blocks?",
      answer: "Below half of the hash rate, each confirmation makes the chance smaller. Above half, the attacker wins in the end.",
    },
  ],
};
