// SPDX-License-Identifier: Apache-2.0
// What the story card says. Each sentence is a rule that always holds, or follows from the events up to the moment.
// test/truth checks each of them against the events.
import type { BlockNumber, Owner, ParticipantNumber, PaymentNumber, Result, World } from "#messages/run";
import { shortAmount } from "../amounts";
import { proposedAndSignedText, signedText } from "../chain/certificates";
import { listed, ownerName, payerAndPayee, paymentText, totalOf } from "../chain/owners";
import { ruleOf } from "../chain/rules";
import { paymentTitle } from "../chain/sentences";
import { arrivalsOf, soManyHave, whereText } from "../chain/spread";
import { balancesAt, type EventOf, type Moment, type Run } from "../moment";
import { genesis, type ByBlock } from "../numbers";
import { counted, timeText } from "../texts";
import type { Traveller } from "../view";
import { originOf } from "./forks";
import { partsAt } from "./reach";

export interface Story {
  title: string;
  text: string;
  /** Tells of the same subject at a later moment. A story without it holds only for its own moment. */
  retell?: (later: Scene) => Story;
}

/** What a story is told about. */
export interface Scene {
  run: Run;
  moment: Moment;
  names: ByBlock<string>;
  followed?: Traveller | null;
}

const words = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
const numberText = (count: number): string => words[count] ?? count.toLocaleString("en");
const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** At most three sentences of what the program says. */
function sentences(text: string): string {
  const first = text.split(/(?<=[.!?]) (?=[A-Z])/).slice(0, 3);
  const whole = capital(first.join(" "));
  return /[.!?]$/.test(whole) ? whole : `${whole}.`;
}

/** For a story of what has happened, which no later event makes untrue. */
const lasting = (story: Story): Story => ({ ...story, retell: () => story });

const nameOf = (world: World, who: Owner | null): string => (who === null ? "Somebody" : ownerName(world, who));

/** It must be read within the `opening` of timeline/law.ts. */
export function beforeTheFirstRound({ run }: Scene): Story {
  const { participants } = run.world;
  const balances = balancesAt(run, genesis);
  const first = Array.from(participants.keys(), (who) => balances.get(who) ?? 0);
  const isEqual = first.every((amount) => amount === first[0]);
  return {
    title: `${capital(numberText(participants.length))} participants, one ledger`,
    text:
      `Each has ${isEqual ? `${shortAmount(first[0])} BZT and ` : ""}a copy of the ledger, a blockchain. ` +
      "Without a bank, they must agree who owns what.",
  };
}

/** "Alice and Bob", or "7 participants". */
function groupText(world: World, group: ParticipantNumber[]): string {
  return group.length > 5 ? counted(group.length, "participant") : listed([...group].sort((one, other) => one - other).map((who) => nameOf(world, who)));
}

/** Who is cut off from the largest part of the network. */
export function reachText({ run, moment }: Scene): string {
  const [largest, ...others] = partsAt(run, moment);
  if (others.length === 0) return "All honest participants that run can reach each other.";
  const rest = largest.length === 1 ? nameOf(run.world, largest[0]) : `the other ${largest.length.toLocaleString("en")}`;
  return `${groupText(run.world, others.flat())} cannot reach ${rest}.`;
}

export function roundBegins({ run }: Scene, round: number): Story {
  const next = run.world.signers > 0 ? "the signers agree on" : "the miners search for";
  return { title: `Round ${round} begins`, text: `First there is time to pay. Then ${next} the next block.` };
}

export function paymentSpreads({ run, moment }: Scene, number: PaymentNumber): Story {
  return {
    title: paymentText(run, number),
    text: `The payer has signed it, and it goes from peer to peer. Each checks it before passing it on. ${whereText(run, moment, number)}`,
    retell: (later) => paymentSpreads(later, number),
  };
}

export function paymentFollowed({ run, moment }: Scene, number: PaymentNumber): Story {
  return { title: paymentTitle(run, number), text: whereText(run, moment, number) };
}

export function notPaid({ run }: Scene, who: ParticipantNumber, detail: string): Story {
  return { title: `${nameOf(run.world, who)} cannot pay`, text: `${capital(detail)}.` };
}

export function mining({ run }: Scene, miners: ParticipantNumber[]): Story {
  if (run.world.signers > 0) return { title: "The signers take their turn", text: "The signers take turns to propose a block when payments wait. It is final once more than two thirds have signed it." };
  const who = miners.length === run.world.participants.length ? "Everyone" : groupText(run.world, miners);
  return {
    title: `${who} ${who === "Everyone" || miners.length === 1 ? "mines" : "mine"}`,
    text:
      "A miner looks for a number that gives its new block a hash below the target. Only trying helps, so luck and " +
      "computing power decide. The finder earns new money and the fees.",
  };
}

export function blockSpreads({ run, moment, names }: Scene, number: BlockNumber): Story {
  const { miner, payments, created } = run.blocks[number];
  const holders = arrivalsOf(run, { kind: "block", number }, moment.events).filter(({ refused }) => !refused).length;
  const signed = signedText(run, moment, number);
  const reward = miner === null ? "" : ` ${nameOf(run.world, miner)} gets ${shortAmount(totalOf(created))} BZT in each chain that has it.`;
  return {
    title: miner === null ? `Block ${names[number]} has appeared` : `${nameOf(run.world, miner)} ${run.world.signers > 0 ? "proposed" : "found"} block ${names[number]}`,
    text: `It contains ${counted(payments.length, "payment")}.${reward} ${soManyHave(run, holders)} it. ${signed || "Each checks a block before building on it."}`,
    retell: (later) => blockSpreads(later, number),
  };
}

export function keptSecret({ run, names }: Scene, number: BlockNumber): Story {
  const name = nameOf(run.world, run.blocks[number].miner);
  return {
    title: `${name} keeps block ${names[number]} secret`,
    text: `${name} is the attacker. No other participant has this block, so none can build on it.`,
  };
}

function followersText({ moment, names }: Scene, head: BlockNumber): string {
  const count = moment.tips.filter((tip, who) => tip === head && moment.running[who]).length;
  return `${count.toLocaleString("en")} ${count === 1 ? "is" : "are"} on block ${names[head]}`;
}

/** The first two heads are equally high. */
export function blocksCompete(scene: Scene, heads: BlockNumber[]): Story {
  const { run, names } = scene;
  const [one, other] = heads;
  const areSiblings = heads.every((head) => run.blocks[head].previous === run.blocks[one].previous);
  const origin = originOf(run, names, one, other);
  return {
    title: `${capital(numberText(heads.length))} ${areSiblings ? "blocks" : "branches"} compete`,
    text: `${origin} Now ${followersText(scene, one)}, and ${followersText(scene, other)}. The branch that gets more work wins.`.trim(),
  };
}

export function branchLeads(scene: Scene, ahead: BlockNumber, behind: BlockNumber): Story {
  return {
    title: `The branch of block ${scene.names[ahead]} is ahead`,
    text:
      `Now ${followersText(scene, ahead)}, and ${followersText(scene, behind)}. A participant changes to a branch with more ` +
      "work as soon as it has received and checked it. That is a reorganisation.",
  };
}

/** Signers have certified different blocks, so no branch can win. */
export function signersForked(scene: Scene, [one, other]: BlockNumber[]): Story {
  return {
    title: "Different blocks are final",
    text: `Now ${followersText(scene, one)}, and ${followersText(scene, other)}. Only signers who sign twice can cause that. Participants stop when they see both certificates.`,
  };
}

export function allAgree({ run, moment, names }: Scene, tip: BlockNumber, followers: number): Story {
  const isAll = followers === run.world.participants.length;
  const who = isAll ? "All" : `${followers.toLocaleString("en")} of ${run.world.participants.length.toLocaleString("en")}`;
  return {
    title: `${who} agree on block ${names[tip]}`,
    text: `${proposedAndSignedText(run, moment, tip) || "Each of them has checked the block and follows it, so they have the same ledger."} It contains ${counted(run.blocks[tip].payments.length, "payment")}.`,
  };
}

export function roundsOver(): Story {
  return {
    title: "The rounds are over",
    text: "The nodes keep running. Choose a participant and let it pay: then all of them mine until the payment is in a block.",
  };
}

export function blockRefused({ run, names }: Scene, event: EventOf<"blockRefused">): Story {
  const rule = ruleOf(event.rule);
  return lasting({
    title: `Block ${names[event.block]} is refused`,
    text: `${nameOf(run.world, event.who)} checked it, and it breaks a rule. ${rule.title}. ${rule.meaning}`,
  });
}

export function paymentRefused({ run }: Scene, event: EventOf<"paymentRefused">): Story {
  const rule = ruleOf(event.rule);
  const { from } = payerAndPayee(run.world, run.payments[event.payment]);
  return lasting({
    title: `A payment of ${from}'s coin is refused`,
    text: `${nameOf(run.world, event.who)} does not pass it on. ${rule.title}. ${rule.meaning}`,
  });
}

export function doubleSpend({ run }: Scene, event: EventOf<"doubleSpend" | "paymentRefused">): Story {
  // The payment that was held may be an honest one that only builds on one of the two.
  const { from } = payerAndPayee(run.world, run.payments[event.kind === "doubleSpend" ? event.refused : event.payment]);
  const deed = event.kind === "doubleSpend" ? "has seen both" : "had one of them, and refused the other";
  return lasting({
    title: `${from} has signed two payments of one coin`,
    text: `${nameOf(run.world, event.who)} ${deed}. At most one of them can be in a chain.`,
  });
}

export function crashed(scene: Scene, who: ParticipantNumber): Story {
  return { title: `${nameOf(scene.run.world, who)} has stopped`, text: `It sends nothing and hears nothing. ${reachText(scene)}` };
}

export function restarted(scene: Scene, who: ParticipantNumber): Story {
  const { run, moment } = scene;
  const leaving = run.events.findIndex((event) => event.kind === "stopped" && event.who === who);
  return {
    title: `${nameOf(run.world, who)} ${leaving >= 0 && leaving < moment.events ? "is back" : "has joined"}`,
    text: `A participant that starts asks its peers for the blocks that it has missed, and checks each. ${reachText(scene)}`,
  };
}

/** While honest participants cannot all reach each other. */
export function partition(scene: Scene, parts: number, branches: number): Story {
  const ledgers = `Participants follow different branches, so there are ${numberText(branches)} ledgers now.`;
  const apart = scene.run.world.signers > 0 ? "A part without a quorum of signers must wait." : "No part hears what another one pays or mines.";
  return {
    title: parts === 2 ? "The network is cut in two" : `The network is cut in ${numberText(parts)} parts`,
    text: `${reachText(scene)} ${branches > 1 ? ledgers : apart}`,
  };
}

export function fault(scene: Scene, event: EventOf<"fault">): Story {
  const clock = "Each participant has a clock of its own. A block with a time too far ahead is refused for a while.";
  return { title: capital(event.detail), text: event.fault === "clock_skew" ? clock : reachText(scene) };
}

export function attackGoesOn({ run }: Scene, { at, what }: { at: number; what: string }): Story {
  return { title: `Attack: ${run.world.attack}, at ${timeText(at)}`, text: sentences(what) };
}

export function attackEnded(attack: NonNullable<Result["attack"]>): Story {
  return { title: attack.succeeded ? "The attack succeeded" : "The attack failed", text: sentences(attack.detail) };
}

export function runEnded({ run }: Scene, result: Result): Story {
  const { blocks, payments, tips, isBalanced } = result;
  const all = numberText(run.world.participants.length);
  return {
    title: tips === 1 ? `All ${all} have the same ledger` : `The run ends with ${numberText(tips)} different tips`,
    text:
      `It has ${counted(blocks.mainChain, "block")} and ${counted(payments.confirmed, "confirmed payment")}. ` +
      (isBalanced
        ? "All balances together are exactly the money that was issued: nobody lost or invented any."
        : "The balances do not add up to the money that was issued."),
  };
}
