// SPDX-License-Identifier: Apache-2.0
// The rules and checks of data/rules.json in the page's language. A message must be a literal, so a test compares the two lists.
import { checksUntil } from "../chain/rules";
import { t } from "../language/language";

const titles = new Map([
  ["oversized_block", t("A block has a maximum size")],
  ["unknown_block_version", t("The block's version must be known")],
  ["malformed_target", t("The target must be written in the one correct way")],
  ["insufficient_work", t("The block must prove its work")],
  ["unknown_parent", t("The previous block must be known")],
  ["invalid_parent", t("The previous block must be valid")],
  ["wrong_target", t("The target must follow the schedule")],
  ["time_too_early", t("The block must be newer than those before it")],
  ["time_too_late", t("The block's time may not be far in the future")],
  ["merkle_root_mismatch", t("The block must contain exactly the payments that its header names")],
  ["missing_coinbase", t("A block begins with the miner's reward")],
  ["extra_coinbase", t("A block has only one reward")],
  ["coinbase_wrong_height", t("The reward must name the block's height")],
  ["coinbase_bad_signature", t("The miner must have signed the block")],
  ["malformed_transaction", t("The payment must be readable")],
  ["oversized_transaction", t("A payment has a maximum size")],
  ["unknown_transaction_version", t("The payment's version must be known")],
  ["no_inputs", t("A payment must spend something")],
  ["no_outputs", t("A payment must pay somebody")],
  ["zero_output", t("Every payee must get something")],
  ["amount_overflow", t("No amount may exceed all the money there can be")],
  ["duplicate_input", t("A payment may use each coin only once")],
  ["unexpected_coinbase", t("New money comes only with a block")],
  ["locked", t("The payment is promised for later")],
  ["unknown_coin", t("Only coins that exist can be spent")],
  ["coin_already_spent", t("A coin can be spent only once")],
  ["immature_coinbase", t("A reward must wait before it is spent")],
  ["wrong_owner", t("Only its owner can spend a coin")],
  ["bad_signature", t("The owner must have signed exactly this payment")],
  ["outputs_exceed_inputs", t("A payment may not pay out more than it spends")],
  ["coinbase_overclaims", t("A miner may take only the subsidy and the fees")],
  ["malformed_block", t("The block must be readable")],
  ["already_held", t("The payment is in the mempool already")],
  ["already_confirmed", t("The payment is in the chain already")],
  ["conflict", t("Another payment of the same coin was here first")],
  ["missing_parents", t("The payment spends a coin that is not known yet")],
  ["fee_too_low", t("The fee is too low")],
  ["too_long_chain", t("Too many unconfirmed payments depend on each other")],
  ["pool_full", t("The mempool is full")],
  ["dust", t("An output is too small")],
]);

/** In the order in which a phone checks a block. */
const checks = [
  t("The previous block is known and valid"),
  t("The hash proves the work"),
  t("Target and time are right"),
  t("The header names exactly these payments"),
  t("The block is not too large"),
  t("The miner has signed the block"),
  t("Payments are well-formed, coins unspent"),
  t("The owners of the coins have signed"),
  t("No payment creates money"),
  t("The miner takes no more than it may"),
];

export const ruleTitle = (rule: string): string => titles.get(rule) ?? rule.replaceAll("_", " ");

/** Translates the result of `checksUntil`. */
export const checksOf = (rule: string): { what: string; passed: boolean }[] => checksUntil(rule).map(({ passed }, index) => ({ what: checks[index], passed }));
