// SPDX-License-Identifier: Apache-2.0
// Chooses the coins for an order so that it is never paid twice. An earlier payment for the order
// may have failed, and yet be confirmed later. So the new payment must *exclude* it: the two must
// conflict. Either they share an order id, or the new one spends a coin that `exclusion_of` names.
// `of_key` are the earlier attempts: the payments with the order's idempotency key or order ids.
#include "wallet/books/orders.hpp"

#include <algorithm>
#include <tuple>

#include "core/crypto/hash.hpp"
#include "wallet/books/exclusion.hpp"

namespace bezant {

namespace {

/// Returns whether a payment pays any of these owners.
bool pays_any(const PaymentFacts& payment, const std::set<PublicKeyHash>& owners) {
    return std::ranges::any_of(payment.transaction.outputs,
                               [&](const Output& paid) { return owners.contains(paid.owner); });
}

/// Returns whether a confirmed or waiting rival of `failed` seems to pay the order in its place.
bool is_paid_by_rival(const SendOrder& order, const PaymentFacts& failed,
                      const WalletBooks& books) {
    return std::ranges::any_of(failed.transaction.inputs, [&](const Input& input) {
        return std::ranges::any_of(
            books.graph().spenders(input.previous), [&](const PaymentFacts* rival) {
                return !has_failed(books.status_of(rival)) && repeats(order, *rival);
            });
    });
}

/// Returns the coins that the new payment must spend to exclude the failed payments that it
/// repeats: earlier attempts, and payments of the same amount to one of its payees. It fails if one
/// of them has no such coin, unless a conflict with it is buried deeply enough in the chain.
/// With `of_any_amount` it also excludes, where it can, other failed payments to these payees.
Result<std::vector<keys::SpentCoin>, SendError> coins_to_exclude_repeats(
    const SendOrder& order, const WalletBooks& books, const OnceRule& rule,
    const std::set<TransactionId>& of_key, bool of_any_amount) {
    std::set<PublicKeyHash> payees;
    for (const Output& output : order.outputs) payees.insert(output.owner);
    std::vector<keys::SpentCoin> coins;
    for (const PaymentFacts* failed : books.failed()) {
        const bool is_attempt = of_key.contains(failed->id);
        // If an order id already excludes the failed payment, no coin has to.
        if (rule.is_excluded(*failed, is_attempt)) continue;
        if (!is_attempt && !pays_any(*failed, payees)) continue;
        // A *distinct* order has its own key or id, so equal payee and amount make it no repeat.
        const bool is_repeated =
            is_attempt || (repeats(order, *failed) && !rule.is_distinct(order));
        if (!is_repeated && !of_any_amount) continue;
        const Exclusion exclusion = exclusion_of(*failed, books);
        if (exclusion.coin) {
            if (std::ranges::count(coins, exclusion.coin->coin, &keys::SpentCoin::coin) == 0)
                coins.push_back(*exclusion.coin);
            continue;
        }
        if (!is_repeated) continue;
        const bool is_conflict_buried = exclusion.depth >= final_confirmations ||
                                        (rule.source.state == WalletState::up_to_date &&
                                         books.weighed(exclusion.depth) >= safe_confirmations);
        if (!is_conflict_buried) return unexpected{SendError::cannot_exclude};
    }
    return coins;
}

/// Tries to replace a plan that spends a block's reward; if that fails, the plan stays. On a signed
/// network a forced handover can undo the block, and with it each payment that spent its reward.
keys::CoinChoice avoid_rewards(keys::CoinChoice plan, const SendOrder& order, WalletBooks& books,
                               Random& random) {
    const auto is_reward = [&](const keys::SpentCoin& each) {
        const Transaction& creator = books.graph().find(each.coin.transaction)->transaction;
        // A coinbase's `lock_height` is its block's height, and genesis cannot be undone.
        return creator.is_coinbase() && creator.lock_height > Height{0};
    };
    if (std::ranges::none_of(plan.coins, is_reward)) return plan;
    PaymentPlanner planner{books};
    // The candidates are the coins that are larger than every reward, and the change in the pool.
    std::vector<keys::SpentCoin> candidates;
    for (const keys::SpentCoin& coin : books.free_coins()) {
        if (is_reward(coin)) break;
        candidates.push_back(coin);
    }
    for (const keys::SpentCoin& coin : books.free_change())
        if (books.ledger().holds(coin.coin.transaction)) candidates.push_back(coin);
    std::ranges::stable_sort(candidates, std::greater{},
                             [](const auto& each) { return each.output.amount; });
    std::vector<keys::SpentCoin> largest;
    Amount sum;
    for (const keys::SpentCoin& coin : candidates) {
        if (sum.value >= plan.paid.value + plan.fee.value) break;
        largest.push_back(coin);
        add(sum, coin.output.amount);
    }
    auto other = planner.choose(order, random, largest);
    return other && planner.fits_pool(*other) ? *std::move(other) : plan;
}

}  // namespace

Hash256 digest_of(const SendOrder& order) {
    std::vector<Output> outputs = order.outputs;
    std::ranges::sort(outputs, {},
                      [](const Output& each) { return std::tie(each.owner, each.amount); });
    Bytes bytes;
    Encoder out{bytes};
    out.u8(static_cast<std::uint8_t>(order.meaning));
    for (const Output& output : outputs) encode(out, output);
    return sha256(bytes);
}

bool repeats(const SendOrder& order, const PaymentFacts& payment) {
    const bool of_any_amount =
        order.requested > Amount{} || order.meaning != keys::AmountMeaning::paid;
    for (std::size_t at = 0; at < payment.transaction.outputs.size(); ++at) {
        const Output& paid = payment.transaction.outputs[at];
        for (std::size_t i = 0; i < order.outputs.size(); ++i) {
            if (paid.owner == order.outputs[i].owner &&
                (of_any_amount || paid.amount == order.outputs[i].amount) &&
                address_paid_by(payment.transaction, at) == order.payee_at(i))
                return true;
        }
    }
    return false;
}

PaymentPlanner::Plan plan_order(const SendOrder& order, WalletBooks& books, const OnceRule& rule,
                                const std::set<TransactionId>& of_key, const Random& random) {
    for (const PaymentFacts* failed : books.failed()) {
        if (!of_key.contains(failed->id)) continue;
        // An order with explicit ids is recognised by those alone, and not by payee and amount.
        if (order.purpose_at(0).id) continue;
        if (is_paid_by_rival(order, *failed, books)) return unexpected{SendError::paid_by_rival};
        // A program retries an idempotency key blindly. So unless an order id excludes the lost
        // payment, the owner must abandon that payment first.
        if (!failed->is_abandoned && !rule.is_excluded(*failed, true))
            return unexpected{SendError::lost_key};
    }
    PaymentPlanner planner{books};
    // The first pass also excludes failed payments of other amounts to these payees. If that gives
    // no plan, the second pass excludes only those that the order repeats.
    for (bool of_any_amount = true;; of_any_amount = false) {
        const auto required = coins_to_exclude_repeats(order, books, rule, of_key, of_any_amount);
        if (!required) return unexpected{required.error()};
        Random draws = random;
        std::vector<keys::SpentCoin> coins = *required;
        // With a currency, the rule may require more coins, such as an earlier instalment's change.
        rule.add_coins(order, coins);
        auto plan = planner.choose(order, draws, coins);
        if (plan && !coins.empty() && !planner.fits_pool(*plan))
            plan = unexpected{SendError::chain_too_long};
        if (plan && required->empty() && books.are_blocks_final() &&
            order.meaning != keys::AmountMeaning::all)
            return avoid_rewards(*std::move(plan), order, books, draws);
        if (plan || required->empty() || !of_any_amount) return plan;
    }
}

}  // namespace bezant
