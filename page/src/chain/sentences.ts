// SPDX-License-Identifier: Apache-2.0
// What the details beside the tree say of a block or a payment at a moment.
import type { BlockNumber, PaymentNumber } from "#messages/run";
import { chainTo, type Moment, type Run } from "../moment";
import { genesis, type ByBlock } from "../numbers";
import type { Standings } from "../standings";
import { counted, timeText } from "../texts";
import { signedText } from "./certificates";
import { listed, payerAndPayee, paymentText } from "./owners";
import { soManyHave, whereText } from "./spread";

type Scene = Standings & { run: Run; moment: Moment; names: ByBlock<string> };

/** Whether signers have proposed this block, and nobody has a certificate for it. */
function isProposal({ run, moment, standings, followers }: Scene, number: BlockNumber): boolean {
  return run.world.signers > 0 && standings.has(number) && !followers.has(number) && signedText(run, moment, number) === "";
}

export function blockTitle(scene: Scene, number: BlockNumber): string {
  const { run, names, standings, moment } = scene;
  if (number === genesis) return "The genesis block";
  const name = `Block ${names[number]}`;
  if (isProposal(scene, number)) return `${name} is only a proposal`;
  switch (standings.get(number)) {
    case "main":
      return `${name} is on the main chain`;
    case "rival":
      return `${name} competes with another branch`;
    case "secret":
      return `${name} is known only to its finder`;
    case "stale":
      return `${name} is stale`;
    case "refused": {
      const others = run.world.participants.length - 1;
      return `${name} was refused${moment.refusedBlocks.get(number)?.by.size === others ? " by everybody" : ""}`;
    }
    default:
      return `${name} is not found yet`;
  }
}

export function blockText(scene: Scene, number: BlockNumber): string {
  const { run, standings, moment, followers, tip } = scene;
  const block = run.blocks[number];
  if (number === genesis) return "Everybody knows it from the start. It gives the participants their first coins.";
  const time = timeText(block.found ?? 0);
  const deed = `${run.world.signers > 0 ? "proposed" : "found"} it at ${time}. ${signedText(run, moment, number)}`.trim();
  const found = block.miner === null ? `It appeared at ${time}.` : `${run.world.participants[block.miner].name} ${deed}`;
  if (isProposal(scene, number)) return `${found} No quorum of signers has signed it, so it is in nobody's chain.`;
  const count = followers.get(number) ?? 0;
  const have = `${soManyHave(run, count)} it in ${count === 1 && run.world.participants.length > 1 ? "its" : "their"} chain.`;
  switch (standings.get(number)) {
    case "main": {
      const later = run.blocks[tip].height - block.height;
      const depth = later > 0 ? ` ${counted(later, "block")} ${later === 1 ? "follows" : "follow"} it.` : "";
      return `${found} ${have}${depth}`;
    }
    case "rival":
      return `${found} ${have} Others follow another branch.`;
    case "secret":
      return `${found} No other participant has received it so far.`;
    case "stale":
      return `${found} No participant has it in its chain now, so it counts for nothing.`;
    case "refused": {
      const by = Array.from(moment.refusedBlocks.get(number)?.by ?? [], (who) => run.world.participants[who].name);
      if (by.length === 0) return `${found} It breaks a rule, so nobody will take it.`;
      const who = by.length > 4 ? `${by.length} participants` : listed(by);
      return `${found} It breaks a rule, so ${who} refused it and did not pass it on.`;
    }
    default:
      return `It appears at ${time}, which is after the moment that is shown.`;
  }
}

/** The block that has this payment, in the chain that most participants follow. */
export function blockWith({ run, tip }: Pick<Scene, "run" | "tip">, payment: PaymentNumber): BlockNumber | undefined {
  return chainTo(run.blocks, tip).find((block) => run.blocks[block].payments.includes(payment));
}

/** A payment that nobody took may be forged, so the title does not say that the owner of its coin pays. */
export function paymentTitle(run: Run, payment: PaymentNumber): string {
  const isTaken = run.events.some((event) => (event.kind === "paid" || event.kind === "held") && event.payment === payment);
  return isTaken ? paymentText(run, payment) : `A payment of ${payerAndPayee(run.world, run.payments[payment]).from}'s coin`;
}

/** Confirmations count only blocks that most participants follow. */
export function paymentState(scene: Scene, payment: PaymentNumber): string {
  const { run, moment, names, tip } = scene;
  const block = blockWith(scene, payment);
  if (block === undefined) return whereText(run, moment, payment);
  const confirmations = counted(run.blocks[tip].height - run.blocks[block].height + 1, "confirmation");
  return `It is in block ${names[block]} and has ${confirmations} in the chain that most participants follow.`;
}
