// SPDX-License-Identifier: Apache-2.0
// The rules that a block or a payment can break, in plain words. docs/rules.md has them exactly.

import { shortened } from "./owners";

interface Rule {
  title: string;
  /** What the rule demands, and which fraud it stops. */
  meaning: string;
}

const rules: Record<string, Rule> = {
  // A block on its own.
  malformed_block: {
    title: "The block must be readable",
    meaning: "Its bytes must have exactly one meaning. Otherwise two participants could read two different blocks.",
  },
  oversized_block: {
    title: "A block has a maximum size",
    meaning: "Otherwise one miner could fill the connections and disks of everybody.",
  },
  unknown_block_version: {
    title: "The block's version must be known",
    meaning: "Otherwise the same block could mean different things to different participants.",
  },
  malformed_target: {
    title: "The target must be written in the one correct way",
    meaning: "Otherwise a miner could pass off an impossible target as a valid one.",
  },
  insufficient_work: {
    title: "The block must prove its work",
    meaning:
      "Its hash must not be above the target, and only many attempts find such a hash. Without this rule blocks " +
      "would cost nothing, and anybody could rewrite history.",
  },
  // A header on its parent.
  unknown_parent: {
    title: "The previous block must be known",
    meaning: "Otherwise a block could claim any history that its miner likes.",
  },
  invalid_parent: {
    title: "The previous block must be valid",
    meaning: "Otherwise later blocks could hide a broken rule.",
  },
  wrong_target: {
    title: "The target must follow the schedule",
    meaning: "Otherwise a miner could choose an easy target and find blocks without much work.",
  },
  time_too_early: {
    title: "The block must be newer than those before it",
    meaning:
      "Its time must be above the median of the last 11 blocks. Otherwise a miner could set the clock back to change " +
      "the difficulty.",
  },
  time_too_late: {
    title: "The block's time may not be far in the future",
    meaning:
      "Otherwise a miner could pretend that much time has passed, to make mining easier. The block may be accepted " +
      "later.",
  },
  // A block's contents.
  merkle_root_mismatch: {
    title: "The block must contain exactly the payments that its header names",
    meaning: "The header has a hash of all payments. So nobody can change a payment after the work has been done.",
  },
  missing_coinbase: {
    title: "A block begins with the miner's reward",
    meaning: "Otherwise nobody would sign for the block and for the new money in it.",
  },
  extra_coinbase: {
    title: "A block has only one reward",
    meaning: "Otherwise a miner could take its reward more than once.",
  },
  coinbase_wrong_height: {
    title: "The reward must name the block's height",
    meaning: "Otherwise two rewards could look the same, and one would replace the other.",
  },
  coinbase_bad_signature: {
    title: "The miner must have signed the block",
    meaning: "Otherwise anybody could change a block and put another name on it.",
  },
  // A transaction on its own.
  malformed_transaction: {
    title: "The payment must be readable",
    meaning: "Its bytes must have exactly one meaning. Otherwise two participants could read two different payments.",
  },
  oversized_transaction: {
    title: "A payment has a maximum size",
    meaning: "Otherwise one payment could fill a block and take very long to check.",
  },
  unknown_transaction_version: {
    title: "The payment's version must be known",
    meaning: "Otherwise the same payment could mean different things to different participants.",
  },
  no_inputs: {
    title: "A payment must spend something",
    meaning: "Otherwise money could come from nowhere.",
  },
  no_outputs: {
    title: "A payment must pay somebody",
    meaning: "Otherwise a mistake would give everything to the miner.",
  },
  zero_output: {
    title: "Every payee must get something",
    meaning: "Otherwise anybody could fill the ledger with worthless coins for free.",
  },
  amount_overflow: {
    title: "No amount may exceed all the money there can be",
    meaning: "Otherwise a huge sum could turn into a small one in the computer, and create money.",
  },
  duplicate_input: {
    title: "A payment may use each coin only once",
    meaning: "Otherwise the same coin would count twice.",
  },
  unexpected_coinbase: {
    title: "New money comes only with a block",
    meaning: "Otherwise anybody could create money without mining.",
  },
  // A payment on the ledger.
  locked: {
    title: "The payment is promised for later",
    meaning: "It is valid only from a certain height on. Otherwise somebody could take such money now.",
  },
  unknown_coin: {
    title: "Only coins that exist can be spent",
    meaning: "The coin is not on this chain. Otherwise anybody could invent money.",
  },
  coin_already_spent: {
    title: "A coin can be spent only once",
    meaning: "Otherwise the same money could pay two people. This fraud is called a double spend.",
  },
  immature_coinbase: {
    title: "A reward must wait before it is spent",
    meaning:
      "Some blocks must follow first. Otherwise people could lose money that they were paid, when a block becomes " +
      "stale.",
  },
  wrong_owner: {
    title: "Only its owner can spend a coin",
    meaning: "The key is not the one that the coin was paid to. Otherwise anybody could spend other people's money.",
  },
  bad_signature: {
    title: "The owner must have signed exactly this payment",
    meaning: "The signature does not fit. So nobody can forge a payment, or change its amount or its payee.",
  },
  outputs_exceed_inputs: {
    title: "A payment may not pay out more than it spends",
    meaning: "Otherwise it would create money.",
  },
  // A block's sums.
  coinbase_overclaims: {
    title: "A miner may take only the subsidy and the fees",
    meaning: "Everybody adds up the sums of each block. So no miner can create more money than the rules allow.",
  },
  // Valid, and yet not in the pool.
  already_held: {
    title: "The payment is in the pool already",
    meaning: "It has arrived twice. Nothing is wrong with it.",
  },
  already_confirmed: {
    title: "The payment is in the chain already",
    meaning: "It has been confirmed. Nothing is wrong with it.",
  },
  conflict: {
    title: "Another payment of the same coin was here first",
    meaning:
      "A participant keeps the payment that it saw first and refuses the second. Only one of them can ever be " +
      "confirmed, so this stops an attempted double spend.",
  },
  missing_parents: {
    title: "The payment spends a coin that is not known yet",
    meaning: "It waits until the payment that creates this coin arrives.",
  },
  fee_too_low: {
    title: "The fee is too low",
    meaning: "Each participant can demand a lowest fee for each byte. So nobody can flood the network for free.",
  },
  too_long_chain: {
    title: "Too many unconfirmed payments depend on each other",
    meaning: "Otherwise somebody could make the pool very slow. The payment can come again after the next block.",
  },
  pool_full: {
    title: "The pool is full",
    meaning: "It keeps the payments that pay most for each byte. So worthless payments cannot drive out the others.",
  },
};

export function ruleOf(name: string): Rule {
  return rules[name] ?? { title: name.replaceAll("_", " "), meaning: "" };
}

/** What was found and what is allowed, without the rule's name and with short hashes. */
export function findingOf(detail: string): string {
  const text = detail.replace(/^[a-z_]+: /, "").replace(/[0-9a-f]{32,}/g, shortened);
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** What a participant checks of a block, in this order, with the rules that belong to each check. */
const blockChecks: { what: string; rules: string[] }[] = [
  { what: "previous block known and valid", rules: ["unknown_parent", "invalid_parent"] },
  { what: "proof of work meets the target", rules: ["unknown_block_version", "malformed_target", "insufficient_work"] },
  { what: "target and time fit the blocks before", rules: ["wrong_target", "time_too_early", "time_too_late"] },
  { what: "format and size", rules: ["malformed_block", "oversized_block"] },
  { what: "merkle root covers all payments", rules: ["merkle_root_mismatch"] },
  {
    what: "miner's signature",
    rules: ["missing_coinbase", "extra_coinbase", "coinbase_wrong_height", "coinbase_bad_signature"],
  },
  { what: "each payment valid, no coin spent twice", rules: [] },
  { what: "reward at most subsidy and fees", rules: ["coinbase_overclaims"] },
];
const paymentCheck = 6;

/** The checks of a refused block up to the one that failed. */
export function checksUntil(rule: string): { what: string; passed: boolean }[] {
  const found = blockChecks.findIndex((check) => check.rules.includes(rule));
  const failed = found < 0 ? paymentCheck : found;
  return blockChecks.slice(0, failed + 1).map(({ what }, index) => ({ what, passed: index < failed }));
}
