// SPDX-License-Identifier: Apache-2.0
// A failed (lost or abandoned) payment may still be confirmed, so its repeat must conflict with it.
// This file finds a coin for the repeat to spend: one that the failed payment needs, or one that
// descends from a double spend (a rival) of such a coin.
#include "wallet/books/exclusion.hpp"

#include <algorithm>

namespace bezant {

namespace {

bool is_known_failure(const PaymentFacts* payment, const WalletBooks& books) {
    return payment != nullptr && has_failed(books.status_of(payment));
}

/// Returns the coins that a failed payment needs in order to be confirmed: its inputs. An input
/// from a failed parent is replaced by that parent's inputs, unless the parent is a coinbase.
std::vector<OutPoint> coins_needed_by(const PaymentFacts& failed, const WalletBooks& books) {
    std::vector<OutPoint> coins;
    std::set visited{&failed};
    for (std::vector to_visit{&failed}; !to_visit.empty();) {
        const PaymentFacts* const payment = to_visit.back();
        to_visit.pop_back();
        for (const Input& input : payment->transaction.inputs) {
            const PaymentFacts* const parent = books.graph().find(input.previous.transaction);
            if (!is_known_failure(parent, books) || parent->transaction.is_coinbase()) {
                coins.push_back(input.previous);
            } else if (visited.insert(parent).second) {
                to_visit.push_back(parent);
            }
        }
    }
    return coins;
}

std::optional<keys::SpentCoin> largest_usable(const std::vector<OutPoint>& coins,
                                              const WalletBooks& books) {
    std::optional<keys::SpentCoin> largest;
    for (const OutPoint& coin : coins) {
        if (!books.is_usable(coin)) continue;
        const Output& output = *books.graph().find(coin.transaction)->output(coin.index);
        if (!largest || output.amount > largest->output.amount)
            largest = keys::SpentCoin{coin, output};
    }
    return largest;
}

/// Returns for how many blocks the chain has lacked a coin that a failed payment needs.
std::uint32_t blocks_since_missing(const OutPoint& coin, const PaymentFacts& failed,
                                   const WalletBooks& books) {
    // If no block spends the coin, its creator has left the chain: count from the failed payment.
    // On a signed network a count of 1 would be final, although the creator may be confirmed again.
    // So there the count is 0, unless the creator is a coinbase whose height another block has.
    Height since = books.are_blocks_final() ? books.next_height() : failed.seen_height;
    const PaymentFacts* const creator = books.graph().find(coin.transaction);
    if (books.are_blocks_final() && is_known_failure(creator, books) &&
        creator->transaction.is_coinbase())
        since = creator->transaction.lock_height;
    // If a block spends the coin, count from that block.
    for (const PaymentFacts* spender : books.graph().spenders(coin))
        if (const Sighting* const block = books.on_chain(spender)) since = block->height;
    return books.next_height().value - std::min(since, books.next_height()).value;
}

}  // namespace

Exclusion exclusion_of(const PaymentFacts& failed, const WalletBooks& books) {
    std::vector<OutPoint> coins = coins_needed_by(failed, books);
    std::uint32_t depth = 0;
    for (const OutPoint& coin : coins)
        if (!books.exists(coin)) depth = std::max(depth, blocks_since_missing(coin, failed, books));
    // No coin is needed if the chain has long ruled the payment out. Low-work blocks count less.
    if (books.weighed(depth) >= final_confirmations) return {{}, depth};
    // Search breadth first: the needed coins, the outputs of the rivals that spend them, and so on.
    // A repeat that spends a rival's output needs that rival, which excludes the failed payment.
    std::set<const PaymentFacts*> followed;
    while (!coins.empty()) {
        std::vector<OutPoint> descendants;
        for (const OutPoint& coin : coins) {
            for (const PaymentFacts* spender : books.graph().spenders(coin)) {
                if (is_known_failure(spender, books) || !followed.insert(spender).second) continue;
                for (std::uint32_t i = 0; i < spender->transaction.outputs.size(); ++i)
                    descendants.push_back(spender->coin_at(i));
            }
        }
        if (const auto coin = largest_usable(coins, books)) return {coin, depth};
        coins = std::move(descendants);
    }
    return {{}, depth};
}

}  // namespace bezant
