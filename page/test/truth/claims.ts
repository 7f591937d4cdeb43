// SPDX-License-Identifier: Apache-2.0
// Every sentence that a card may say of a run, and what must be so for it to be true. A sentence that is not here
// fails the test.
import { readFileSync } from "node:fs";
import type { BlockNumber, ParticipantNumber, PaymentNumber } from "#messages/run";
import { genesis } from "../../src/numbers";
import type { Witness } from "./witness";

/** What "it" stands for. Sentences set it for those after them. Several payments may fit one description. */
export interface Subject {
  block: BlockNumber;
  payments: PaymentNumber[];
  who: ParticipantNumber | null;
  /** The time that is shown. */
  at: number;
}

type Claim = (witness: Witness, subject: Subject, ...words: string[]) => boolean;

const numbers = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
const count = (text: string): number => (numbers.includes(text.toLowerCase()) ? numbers.indexOf(text.toLowerCase()) : Number(text.replaceAll(",", "")));
const total = (coins: { amount: number }[]): number => coins.reduce((sum, { amount }) => sum + amount, 0);

/** Whether a number is this one, as far as its digits go. */
const isAbout = (text: string, value: number): boolean => Math.abs(count(text) - value) <= 0.5001 / 10 ** (text.split(".")[1]?.length ?? 0);
const isAmount = (text: string, units: number): boolean => isAbout(text, units / 1e8);

function isTime(text: string, seconds: number): boolean {
  const units: Record<string, number> = { ms: 0.001, s: 1, min: 60, h: 3600 };
  const words = text.split(" ");
  if (words.length === 2) return isAbout(words[0], seconds / units[words[1]]);
  return Math.abs(Number(words[0]) * units[words[1]] + Number(words[2]) * units[words[3]] - seconds) <= units[words[3]];
}

/** "All 10" or "3 of 10". */
const soMany = (w: Witness, text: string): number => (text.endsWith(` ${w.everybody.length}`) ? count(text.replace("All ", "").split(" ")[0]) : NaN);

function paymentsOf(w: Witness, from: string, to?: string): PaymentNumber[] {
  return Array.from(w.run.payments.keys()).filter((payment) => {
    const { inputs, outputs } = w.run.payments[payment];
    const payer = inputs.at(0)?.owner;
    const isOwner = (owner: unknown, name: string): boolean => (typeof owner === "string" ? owner.startsWith(name.split("…")[0]) : !name.includes("…") && owner === w.who(name));
    if (from === "an unknown payer" ? payer !== undefined : !isOwner(payer, from)) return false;
    if (to === undefined || /owners$| and /.test(to)) return true;
    return to === "itself" ? outputs.every(({ owner }) => owner === payer) : outputs.some(({ owner }) => isOwner(owner, to));
  });
}

const narrow = (s: Subject, fits: (payment: PaymentNumber) => boolean): boolean => (s.payments = s.payments.filter(fits)).length > 0;
const about = (w: Witness, s: Subject, name: string): BlockNumber => (s.block = w.block(name));
const foundBy = (w: Witness, name: string, block: BlockNumber): boolean => w.all("mined").some((event) => event.block === block && event.who === w.who(name));
const on = (w: Witness, block: BlockNumber): number => w.withTip((tip) => tip === block).length;
const wasRefused = (w: Witness, block: BlockNumber): ParticipantNumber[] => w.all("blockRefused").flatMap((event) => (event.block === block ? [event.who] : []));
const isStale = (w: Witness, block: BlockNumber): boolean => w.holders(block).length > 0 && w.followers(block).length === 0;
const isOnlyFinders = (w: Witness, block: BlockNumber): boolean => [...w.holders(block), ...wasRefused(w, block)].every((who) => who === w.run.blocks[block].miner);
const hasRival = (w: Witness, block: BlockNumber): boolean =>
  w.withTip((tip) => w.chain(tip).some((one) => !isOnlyFinders(w, one) && !w.chain(block).includes(one) && !w.chain(one).includes(block))).length > 0;
const commonTip = (w: Witness): BlockNumber =>
  Array.from(w.tips.values()).flatMap((tip) => w.chain(tip)).sort((one, other) => other - one).find((block) => 2 * w.followers(block).length > w.tips.size) ?? genesis;
const ends = new WeakMap<Witness, Witness>();
const end = (w: Witness): Witness => ends.get(w) ?? ends.set(w, w.at(Infinity)).get(w) ?? w;

/** Why the rival did not build on the first block, as things stood when it found its own. */
function isCause(w: Witness, first: BlockNumber, rival: ParticipantNumber, cause: string): boolean {
  const finder = w.run.blocks[first].miner ?? rival;
  const name = (who: ParticipantNumber): string => w.run.world.participants[who].name;
  const hadSeen = [...w.holders(first), ...wasRefused(w, first)].includes(rival);
  const causes = {
    [`although ${name(rival)} had seen block ${w.names[first]}`]: hadSeen,
    ["while the two could not reach each other"]: !hadSeen && !w.reachable(rival).includes(finder),
    [`while only ${name(finder)} had block ${w.names[first]}`]: !w.isHonest(finder) && isOnlyFinders(w, first),
    [`before block ${w.names[first]} had reached ${name(rival)}`]: !hadSeen && w.reachable(rival).includes(finder),
  };
  return causes[cause];
}

/** In a pattern, N is a number, B the name of a block, T a time, M "All 10" or "3 of 10", and * any words. */
const claims: Record<string, Claim> = {
  "{*} participants, one ledger": (w, _, all) => count(all) === w.everybody.length,
  "Each has {N} BZT and a copy of the ledger, a blockchain": (w, _, amount) => Array.from(w.tips).every(([who, tip]) => isAmount(amount, w.balance(who, tip))),
  "Round {N} begins": (w, _, round) => w.all("round").at(-1)?.round === count(round),
  "No part hears what another one pays or mines": (w) => w.parts().length > 1,
  "Everyone mines": (w) => w.miners.size === w.everybody.length,
  "{N} participants mine": (w, _, miners) => w.miners.size === count(miners),
  "{*} mines?": (w, _, list) => w.group(list).length === w.miners.size && w.group(list).every((who) => w.miners.has(who)),

  // Payments
  "{*} pays {*} {N} BZT": (w, s, from, to, amount) => {
    const taken = new Set([...end(w).all("paid"), ...end(w).all("held")].map(({ payment }) => payment));
    s.payments = paymentsOf(w, from, to);
    return narrow(s, (payment) => {
      const { inputs, outputs } = w.run.payments[payment];
      return taken.has(payment) && isAmount(amount, total(outputs.filter(({ owner }) => to === "itself" || owner !== inputs[0].owner)));
    });
  },
  "A payment of {*}'s coin is refused": (w, s, from) => (s.payments = paymentsOf(w, from)).length > 0,
  "A payment of {*}'s coin": (w, s, from) => (s.payments = paymentsOf(w, from)).length > 0,
  "{*} does not pass it on": (w, s, name) => narrow(s, (payment) => w.all("paymentRefused").some((one) => one.payment === payment && one.who === w.who(name))),
  "The payer has signed it, and it goes from peer to peer": (w, s) => narrow(s, (payment) => w.all("paid").some((one) => one.payment === payment)),
  "It waits for a block in the mempools? of {N} participants?": (w, s, pools) => narrow(s, (payment) => w.waiting(payment) === count(pools)),
  "{M} participants ha(?:s|ve) it in a block": (w, s, many) => narrow(s, (payment) => w.confirmed(payment) === soMany(w, many)),
  "It is in nobody's mempool and in nobody's chain": (w, s) => narrow(s, (payment) => w.waiting(payment) + w.confirmed(payment) === 0),
  "It is in block {B} and has {N} confirmations? in the chain that most participants follow": (w, s, name, confirmations) =>
    narrow(s, (payment) => w.run.blocks[w.block(name)].payments.includes(payment)) && w.chain(commonTip(w)).indexOf(w.block(name)) + 1 === count(confirmations),
  "{*} has signed two payments of one coin": (w, s, from) => (s.payments = paymentsOf(w, from)).length > 1,
  "{*} has seen both": (w, s, name) => w.all("doubleSpend").some(({ who, refused }) => who === w.who(name) && s.payments.includes(refused)),
  "{*} had one of them, and refused the other": (w, s, name) =>
    w.all("paymentRefused").some(({ who, rule, payment }) => who === w.who(name) && rule === "conflict" && s.payments.includes(payment)),
  "{*} cannot pay": (w, _, name) => w.all("notPaid").some(({ who }) => who === w.who(name)),

  // Blocks
  "{*} found block {B} {T} later, {*}": (w, s, name, second, gap, cause) => {
    const [one, other] = [w.run.blocks[s.block], w.run.blocks[w.block(second)]];
    const isFork = one.previous === other.previous && w.branches().some((tip) => w.chain(tip).includes(s.block));
    return isFork && foundBy(w, name, w.block(second)) && isTime(gap, (other.found ?? 0) - (one.found ?? 0)) && isCause(w.at(other.found ?? 0), s.block, w.who(name), cause);
  },
  "{*} (?:found|proposed) block {B}": (w, s, name, block) => foundBy(w, name, about(w, s, block)),
  "{*} proposed it": (w, s, name) => foundBy(w, name, s.block),
  "{*} signed it, so it is final": (w, s, list) =>
    3 * w.group(list).length > 2 * w.run.world.signers &&
    w.all("certified").some(({ block, signers }) => block === s.block && signers.join() === w.group(list).join()),
  "Block {B} is only a proposal": (w, s, block) => w.run.world.signers > 0 && w.followers(about(w, s, block)).length === 0,
  "No quorum of signers has signed it, so it is in nobody's chain": (w, s) => !w.all("certified").some(({ block }) => block === s.block),
  "Different blocks are final": (w) => w.run.world.signers > 0 && w.branches().length > 1,
  "{*} (?:found|proposed) it at {T}": (w, s, name, time) => foundBy(w, name, s.block) && isTime(time, w.all("mined").find(({ block }) => block === s.block)?.at ?? NaN),
  "It appeared at {T}": (w, s) => !end(w).all("mined").some(({ block }) => block === s.block),
  "Block {B} has appeared": (w, s, block) => w.holders(about(w, s, block)).length + wasRefused(w, s.block).length > 0,
  "It contains {*} payments?": (w, s, payments) => w.run.blocks[s.block].payments.length === count(payments),
  "{*} gets {N} BZT in each chain that has it": (w, s, name, amount) => foundBy(w, name, s.block) && isAmount(amount, total(w.run.blocks[s.block].created)),
  "{M} participants ha(?:s|ve) it": (w, s, many) => w.holders(s.block).length === soMany(w, many),
  "{M} participants ha(?:s|ve) it in (?:its|their) chain": (w, s, many) => w.followers(s.block).length === soMany(w, many),
  "{N} blocks? follows? it": (w, s, later) => w.chain(commonTip(w)).indexOf(s.block) === count(later),
  "{*} keeps block {B} secret": (w, s, name, block) => foundBy(w, name, about(w, s, block)),
  "{*} is the attacker": (w, _, name) => !w.isHonest(w.who(name)),
  "No other participant has (?:this block, so none can build on it|received it so far)": (w, s) => isOnlyFinders(w, s.block),
  "Block {B} is known only to its finder": (w, s, block) => isOnlyFinders(w, about(w, s, block)),
  "Block {B} is on the main chain": (w, s, block) => w.followers(about(w, s, block)).length > 0 && !hasRival(w, s.block),
  "Block {B} competes with another branch": (w, s, block) => w.followers(about(w, s, block)).length > 0,
  "Others follow another branch": (w, s) => hasRival(w, s.block),
  "Block {B} is stale": (w, s, block) => isStale(w, about(w, s, block)),
  "No participant has it in its chain now, so it counts for nothing": (w, s) => isStale(w, s.block),
  "Block {B} (?:is|was) refused": (w, s, block) => wasRefused(w, about(w, s, block)).length > 0,
  "Block {B} was refused by everybody": (w, s, block) => new Set(wasRefused(w, about(w, s, block))).size === w.everybody.length - 1,
  "{*} checked it, and it breaks a rule": (w, s, name) => wasRefused(w, s.block).includes(w.who(name)),
  "It breaks a rule, so {N} participants refused it and did not pass it on": (w, s, many) => new Set(wasRefused(w, s.block)).size === count(many),
  "It breaks a rule, so {*} refused it and did not pass it on": (w, s, list) => w.group(list).every((who) => wasRefused(w, s.block).includes(who)),
  "All agree on block {B}": (w, s, block) => on(w, about(w, s, block)) === w.everybody.length,
  "{M} agree on block {B}": (w, s, many, block) => on(w, about(w, s, block)) === soMany(w, many),

  // Forks and faults
  "{*} (blocks|branches) compete": (w, _, many, what) => {
    const best = Math.max(...w.branches().map((tip) => w.run.blocks[tip].height));
    const heads = w.branches().filter((tip) => w.run.blocks[tip].height === best);
    return heads.length === count(many) && (what === "blocks") === (new Set(heads.map((tip) => w.run.blocks[tip].previous)).size === 1);
  },
  "The branch of block {B} is ahead": (w, _, name) =>
    w.branches().length > 1 && w.branches().every((tip) => tip === w.block(name) || w.run.blocks[tip].height < w.run.blocks[w.block(name)].height),
  "Now {N} (?:is|are) on block {B}, and {N} (?:is|are) on block {B}": (w, _, ones, one, others, other) =>
    on(w, w.block(one)) === count(ones) && on(w, w.block(other)) === count(others) && [one, other].every((name) => w.branches().includes(w.block(name))),
  "The network is cut in {*}(?: parts)?": (w, _, parts) => w.parts().length === count(parts),
  "Participants follow different branches, so there are {*} ledgers now": (w, _, ledgers) => w.branches().length === count(ledgers),
  "All honest participants that run can reach each other": (w) => w.parts().length <= 1,
  "{*} cannot reach {*}": (w, _, cut, rest) => {
    const parts = w.parts();
    const size = rest.startsWith("the other ") ? count(rest.slice("the other ".length)) : w.reachable(w.who(rest)).length;
    if (parts.length < 2 || parts[0].length !== size) return false;
    if (cut.endsWith(" participants")) return count(cut.split(" ")[0]) === parts.flat().length - size;
    return parts.some((part) => part.length === size && w.group(cut).every((who) => w.tips.has(who) && !part.includes(who)) && w.group(cut).length === parts.flat().length - size);
  },
  "{*} has stopped": (w, _, name) => !w.tips.has(w.who(name)),
  "{*} is back": (w, _, name) => w.tips.has(w.who(name)) && w.all("stopped").some(({ who }) => who === w.who(name)),

  // The end
  "All {*} have the same ledger": (w, _, all) => count(all) === w.tips.size && new Set(w.tips.values()).size === 1,
  "The run ends with {*} different tips": (w, _, tips) => new Set(w.tips.values()).size === count(tips),
  "It has {*} blocks? and {*} confirmed payments?": (w, _, blocks, payments) => {
    const chain = w.chain(commonTip(w));
    return chain.length - 1 === count(blocks) && chain.flatMap((block) => w.run.blocks[block].payments).length === count(payments);
  },
  "All balances together are exactly the money that was issued: nobody lost or invented any": (w) => w.run.result?.isBalanced === true,
  "The attack (succeeded|failed)": (w, _, word) => w.past.length === w.run.events.length && w.run.result?.attack?.succeeded === (word === "succeeded"),
  "Attack: {*}, at {T}": (w, s, name, time) => name === w.run.world.attack && isTime(time, w.run.result?.attack?.story.findLast(({ at }) => at <= s.at)?.at ?? NaN),

  // Compare
  "{*} tries to {*}": (w, _, name) => w.run.world.attack !== "" && !w.isHonest(w.who(name)),
  "The attack (succeeded|failed) in this run": (w, _, word) => w.run.result?.attack?.succeeded === (word === "succeeded"),
  "{*} took back {N} BZT from {*}": (w, s, from, amount, to) =>
    !w.isHonest(w.who(from)) &&
    (s.payments = paymentsOf(w, from, to)).some((one) => end(w).confirmed(one) + end(w).waiting(one) === 0 && isAmount(amount, w.run.payments[one].outputs[0].amount)),
};

/** Sentences that hold in every run. */
const rules = new Set([
  "Each has a copy of the ledger, a blockchain",
  "Without a bank, they must agree who owns what",
  "First there is time to pay",
  "Then the miners search for the next block",
  "Then the signers agree on the next block",
  "The signers take their turn",
  "The signers take turns to propose a block when payments wait",
  "It is final once more than two thirds have signed it",
  "A part without a quorum of signers must wait",
  "Only signers who sign twice can cause that",
  "Participants stop when they see both certificates",
  "Each checks it before passing it on",
  "A miner looks for a number that gives its new block a hash below the target",
  "Only trying helps, so luck and computing power decide",
  "The finder earns new money and the fees",
  "Each checks a block before building on it",
  "The branch that gets more work wins",
  "A participant changes to a branch with more work as soon as it has received and checked it",
  "That is a reorganisation",
  "Each of them has checked the block and follows it, so they have the same ledger",
  "At most one of them can be in a chain",
  "It sends nothing and hears nothing",
  "A participant that starts asks its peers for the blocks that it has missed, and checks each",
  "Each participant has a clock of its own",
  "A block with a time too far ahead is refused for a while",
  "The genesis block",
  "Everybody knows it from the start",
  "It gives the participants their first coins",
]);
const ledgerRules = readFileSync("../data/rules.json", "utf8");

const holes: Record<string, string> = {
  "*": "(.+?)",
  N: "(\\d[\\d,.]*)",
  B: "(\\d+(?:[a-z]|-\\d+)?)",
  T: "([\\d.]+ (?:ms|s|min|h)(?: \\d+ (?:s|min))?)",
  M: "(All \\d+|\\d+ of \\d+)",
};
const patterns = Object.entries(claims).map(([text, claim]) => ({
  text,
  claim,
  pattern: new RegExp(`^${text.replace(/\{(.)\}/g, (_, hole: string) => holes[hole])}$`),
}));

/** The claims that no text has made so far. */
export const unused = new Set(Object.keys(claims));

/** Whether the simulator itself has written this sentence, of an event or of a step of the attack that has happened. */
function isQuoted(w: Witness, { at }: Subject, sentence: string): boolean {
  const attack = w.run.result?.attack;
  const texts = [
    ...[...w.all("fault"), ...w.all("notPaid")].map(({ detail }) => detail),
    attack?.story.findLast((step) => step.at <= at)?.what,
    w.past.length === w.run.events.length ? attack?.detail : undefined,
  ];
  return texts.some((text) => text?.toLowerCase().includes(sentence.toLowerCase()));
}

/** The sentences of these texts that are false, or that nothing here can check. */
export function untrue(witness: Witness, subject: Subject, ...texts: string[]): string[] {
  const sentences = texts.flatMap((text) => text.split(/(?<=[.!?]) (?=[A-Z\d#])/)).map((sentence) => sentence.replace(/\.$/, ""));
  return sentences.flatMap((sentence) => {
    if (sentence === "" || rules.has(sentence)) return [];
    if (!sentence.startsWith("The attack") && (isQuoted(witness, subject, sentence) || ledgerRules.includes(sentence))) return [];
    const found = patterns.find(({ pattern }) => pattern.test(sentence));
    if (!found) return [`unknown: ${sentence}`];
    unused.delete(found.text);
    return found.claim(witness, subject, ...(found.pattern.exec(sentence) ?? []).slice(1)) ? [] : [`false: ${sentence}`];
  });
}
