// SPDX-License-Identifier: Apache-2.0
// A *failed* (lost or abandoned) payment may still be confirmed. So its repeat must *exclude* it:
// no chain may be able to have both. A shared order id ensures that. Otherwise the repeat spends an
// input of the failed payment or of a failed ancestor, or a coin that descends from a double spend
// of one of them. `of_key` are the earlier payments with the order's idempotency key or order ids.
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

/// Returns whether a payment that has not failed spends a coin of `failed`, and `repeats` the
/// order.
bool has_rival_for(const SendOrder& order, const PaymentFacts& failed, const WalletBooks& books) {
    return std::ranges::any_of(failed.transaction.inputs, [&](const Input& input) {
        return std::ranges::any_of(
            books.graph().spenders(input.previous), [&](const PaymentFacts* rival) {
                return !has_failed(books.status_of(rival)) && repeats(order, *rival);
            });
    });
}

/// Returns the coins that exclude the failed payments which an order repeats: those in `of_key`,
/// and those of the same amount to one of its payees. It fails if one of them has no such coin, and
/// the chain has not excluded it for long enough. With `of_any_amount` it also adds coins, where
/// there are any, against the other failed payments to these payees.
Result<std::vector<keys::SpentCoin>, SendError> coins_to_exclude_repeats(
    const SendOrder& order, const WalletBooks& books, const OnceRule& rule,
    const std::set<TransactionId>& of_key, bool of_any_amount) {
    std::set<PublicKeyHash> payees;
    for (const Output& output : order.outputs) payees.insert(output.owner);
    std::vector<keys::SpentCoin> coins;
    for (const PaymentFacts* failed : books.failed()) {
        const bool has_key = of_key.contains(failed->id);
        if (rule.is_excluded(*failed, has_key)) continue;
        if (!has_key && !pays_any(*failed, payees)) continue;
        const bool is_repeated = has_key || (repeats(order, *failed) && !rule.is_distinct(order));
        if (!is_repeated && !of_any_amount) continue;
        const Exclusion exclusion = exclusion_of(*failed, books);
        if (exclusion.coin) {
            if (std::ranges::count(coins, exclusion.coin->coin, &keys::SpentCoin::coin) == 0)
                coins.push_back(*exclusion.coin);
        } else if (is_repeated && exclusion.depth < final_confirmations &&
                   (rule.source.state != WalletState::up_to_date ||
                    books.weighed(exclusion.depth) < safe_confirmations)) {
            return unexpected{SendError::cannot_exclude};
        }
    }
    return coins;
}

/// On a signed network, a forced handover can undo a block. The fees in its coinbase then vanish,
/// with each payment that has spent them. So a plan that spends such a coin is made again, from
/// pending change and the coins above the largest such coin. If that fails, the plan stays.
keys::CoinChoice without_needless_fees(keys::CoinChoice plan, const SendOrder& order,
                                       WalletBooks& books, Random& random) {
    const auto is_fee = [&](const keys::SpentCoin& each) {
        const Transaction& creator = books.graph().find(each.coin.transaction)->transaction;
        return creator.is_coinbase() && creator.lock_height > Height{0};
    };
    if (std::ranges::none_of(plan.coins, is_fee)) return plan;
    PaymentPlanner planner{books};
    std::vector<keys::SpentCoin> others;
    for (const keys::SpentCoin& coin : books.free_coins()) {
        if (is_fee(coin)) break;
        others.push_back(coin);
    }
    for (const keys::SpentCoin& coin : books.free_change())
        if (books.ledger().holds(coin.coin.transaction)) others.push_back(coin);
    std::ranges::stable_sort(others, std::greater{},
                             [](const auto& each) { return each.output.amount; });
    std::vector<keys::SpentCoin> largest;
    Amount sum;
    for (const keys::SpentCoin& coin : others) {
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
        // An order that names its ids skips these checks: equal rows of two runs are two orders.
        if (!of_key.contains(failed->id) || order.purpose_at(0).id) continue;
        if (has_rival_for(order, *failed, books)) return unexpected{SendError::paid_by_rival};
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
        rule.add_coins(order, coins);
        auto plan = planner.choose(order, draws, coins);
        if (plan && !coins.empty() && !planner.fits_pool(*plan))
            plan = unexpected{SendError::chain_too_long};
        if (plan && required->empty() && books.are_blocks_final() &&
            order.meaning != keys::AmountMeaning::all)
            return without_needless_fees(*std::move(plan), order, books, draws);

        if (plan || required->empty() || !of_any_amount) return plan;
    }
}

}  // namespace bezant
