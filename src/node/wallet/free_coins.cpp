// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/free_coins.hpp"

#include <utility>

namespace bezant::node {

void FreeCoins::read_all(Height next) {
    next_ = next.value;
    confirmed_.clear();
    immature_.clear();
    read_waiting();
    for (const auto& [outpoint, coin] : books_.coins) update_coin(outpoint);
}

/// If the chain has become shorter, unchanged coins may be immature again, so all are read.
void FreeCoins::follow(std::span<const OutPoint> changed, Height next) {
    if (next.value < next_) return read_all(next);
    next_ = next.value;
    const std::set<OutPoint> spent_before = std::move(spent_);
    read_waiting();
    for (const OutPoint& outpoint : spent_before) update_coin(outpoint);
    for (const OutPoint& outpoint : spent_) update_coin(outpoint);
    for (const OutPoint& outpoint : changed) update_coin(outpoint);
    release_mature();
}

void FreeCoins::add(const PendingPayment& payment) {
    if (!payment.is_ours()) return;
    for (const Input& input : payment.transaction.inputs) {
        spent_.insert(input.previous);
        confirmed_.erase(input.previous);
        change_.erase(input.previous);
    }
    add_change(payment);
}

/// Reads the waiting payments that are not lost.
void FreeCoins::read_waiting() {
    spent_.clear();
    change_.clear();
    const std::set<TransactionId> dead = dead_among(books_.pending);
    const auto counts = [&](const auto& entry) {
        return entry.second.is_ours() && !dead.contains(entry.first);
    };
    for (const auto& entry : books_.pending) {
        if (!counts(entry)) continue;
        for (const Input& input : entry.second.transaction.inputs) spent_.insert(input.previous);
    }
    for (const auto& entry : books_.pending)
        if (counts(entry)) add_change(entry.second);
}

void FreeCoins::add_change(const PendingPayment& payment) {
    if (payment.payment.kind != PaymentKind::ours) return;
    const std::vector<Output>& outputs = payment.transaction.outputs;
    for (std::uint32_t i = 0; i < outputs.size(); ++i) {
        const OutPoint outpoint{payment.payment.id, i};
        if (is_ours(outputs[i], keyring_) && !spent_.contains(outpoint))
            change_.insert({outpoint, outputs[i]});
    }
}

void FreeCoins::release_mature() {
    while (!immature_.empty() && immature_.begin()->first <= next_) {
        const OutPoint outpoint = immature_.begin()->second;
        immature_.erase(immature_.begin());
        update_coin(outpoint);
    }
}

/// Moves a confirmed coin to the set that it belongs to now. By the rule immature_coinbase, a
/// coinbase can be spent from `maturity` blocks above its own.
void FreeCoins::update_coin(const OutPoint& outpoint) {
    confirmed_.erase(outpoint);
    const auto found = books_.coins.find(outpoint);
    if (found == books_.coins.end() || spent_.contains(outpoint)) return;
    const Coin& coin = found->second;
    const std::uint64_t mature_at = coin.coinbase ? coin.height.value + maturity_ : 0;
    if (mature_at <= next_) {
        confirmed_.insert({outpoint, coin.output});
    } else {
        immature_.emplace(mature_at, outpoint);
    }
}

}  // namespace bezant::node
