// SPDX-License-Identifier: Apache-2.0
// Balance, coins and history.
#include <algorithm>

#include "core/mempool/chain_limits.hpp"
#include "node/wallet/wallet_books.hpp"

namespace bezant::node {

WalletBalance WalletBooks::balance() const {
    WalletBalance balance;
    balance.spendable = free_.sum();
    for (auto each = rewards_.lower_bound({first_immature(), {}}); each != rewards_.end(); ++each)
        if (!reserved_.contains(each->second))
            add(balance.immature, coins_.at(each->second).output.amount);
    for (const UnspentCoin& coin : waiting_coins()) {
        if (coin.is_reserved) continue;
        add(coin.is_change ? balance.waiting_change : balance.waiting_incoming, coin.output.amount);
    }
    return balance;
}

Amount WalletBooks::spendable(std::uint32_t confirmations) const {
    Amount sum = free_.sum();
    if (confirmations == 0) add(sum, balance().waiting_change);
    visit_recent(confirmations, [&](const OutPoint& coin, const Output& output) {
        if (free_.contains(coin)) sum.value -= output.amount.value;
    });
    return sum;
}

Amount WalletBooks::received_by(const PublicKeyHash& owner, std::uint32_t confirmations,
                                bool with_immature) const {
    const auto found = received_.find(owner);
    Amount sum{found == received_.end() ? 0 : found->second};
    std::map<OutPoint, Output> too_young;
    visit_recent(confirmations, [&](const OutPoint& coin, const Output& output) {
        if (output.owner == owner) too_young.emplace(coin, output);
    });
    auto reward = with_immature ? rewards_.end() : rewards_.lower_bound({first_immature(), {}});
    for (; reward != rewards_.end(); ++reward) {
        const Output& output = coins_.at(reward->second).output;
        if (output.owner == owner) too_young.emplace(reward->second, output);
    }
    for (const auto& [coin, output] : too_young) sum.value -= output.amount.value;
    if (confirmations > 0) return sum;
    for (const UnspentCoin& coin : waiting_coins())
        if (coin.output.owner == owner) add(sum, coin.output.amount);
    return sum;
}

/// Visits the outputs of the confirmed payments that have fewer confirmations than these.
void WalletBooks::visit_recent(
    std::uint32_t confirmations,
    const std::function<void(const OutPoint&, const Output&)>& visit) const {
    for (const auto& [place, payment] : std::views::reverse(history_)) {
        if (next_height().value - std::get<Height>(place).value >= confirmations) return;
        for (std::uint32_t i = 0; i < payment->transaction.outputs.size(); ++i)
            visit({payment->id, i}, payment->transaction.outputs[i]);
    }
}

/// Returns the wallet's coins in the waiting payments that count. None is marked as usable.
std::vector<UnspentCoin> WalletBooks::waiting_coins() const {
    std::vector<UnspentCoin> coins;
    for (const auto& [payment, verdict] : verdicts_) {
        if (!counts(payment)) continue;
        for (std::uint32_t i = 0; i < payment->transaction.outputs.size(); ++i) {
            const Output& output = payment->transaction.outputs[i];
            if (!is_ours(output, keyring_)) continue;
            coins.push_back({.outpoint = {payment->id, i},
                             .output = output,
                             .is_reserved = reserved_.contains({payment->id, i}),
                             .is_change = verdict.is_trusted});
        }
    }
    std::ranges::sort(coins, {}, &UnspentCoin::outpoint);
    return coins;
}

std::vector<UnspentCoin> WalletBooks::unspent() const {
    const Mempool& pool = driver_.participant().mempool();
    std::vector<UnspentCoin> coins = waiting_coins();
    for (UnspentCoin& coin : coins) {
        const auto parent = pool.find(coin.outpoint.transaction);
        coin.is_usable = coin.is_change && !coin.is_reserved && parent &&
                         is_within_chain_limits(std::span{&*parent, 1}, pool);
    }
    for (const auto& [outpoint, coin] : coins_) {
        coins.push_back({.outpoint = outpoint,
                         .output = coin.output,
                         .confirmations = next_height().value - coin.height.value,
                         .is_mature = !coin.coinbase || coin.height < first_immature(),
                         .is_reserved = reserved_.contains(outpoint),
                         .is_usable = free_.contains(outpoint)});
    }
    std::ranges::sort(coins, {}, &UnspentCoin::outpoint);
    return coins;
}

std::optional<HistoryItem> WalletBooks::item_of(Payment payment) const {
    if (payment == nullptr || !concerns(payment->transaction, payment->spent, keyring_))
        return std::nullopt;
    HistoryItem item{.payment = meaning_of(*payment, graph_, keyring_),
                     .status = status_of(payment),
                     .time = unix_seconds(payment->seen_at)};
    if (const Sighting* const block = on_chain(payment)) {
        item.block = *block;
        item.time = block->time;
        item.confirmations = next_height().value - block->height.value;
    } else {
        item.rivals = verdicts_.at(payment).rivals;
        item.is_impossible = verdicts_.at(payment).is_impossible;
    }
    return item;
}

WalletBooks::Place WalletBooks::place_of(Payment payment) const {
    if (const Sighting* const block = on_chain(payment))
        return {block->height, block->position, {}, {}};
    const Height height = is_waiting(payment) ? Height{UINT32_MAX} : payment->seen_height;
    return {height, UINT32_MAX, payment->seen_at, payment->id};
}

std::map<WalletBooks::Place, WalletBooks::Payment> WalletBooks::unconfirmed_history() const {
    std::map<Place, Payment> history;
    for (const Payment payment : unconfirmed_)
        if (concerns(payment->transaction, payment->spent, keyring_))
            history.emplace(place_of(payment), payment);
    return history;
}

void WalletBooks::visit_history(Payment after, const std::function<bool(Payment)>& visit) const {
    const std::map<Place, Payment> unconfirmed = unconfirmed_history();
    const auto start_in = [&](const std::map<Place, Payment>& all) {
        return std::reverse_iterator{after == nullptr ? all.end()
                                                      : all.lower_bound(place_of(after))};
    };
    auto off = start_in(unconfirmed);
    auto on = start_in(history_);
    while (off != unconfirmed.rend() || on != history_.rend()) {
        const bool is_off_newer =
            on == history_.rend() || (off != unconfirmed.rend() && off->first > on->first);
        if (!visit((is_off_newer ? off : on)++->second)) return;
    }
}

std::vector<WalletBooks::Payment> WalletBooks::since(Height known) const {
    std::map<Place, Payment> news(history_.lower_bound({next(known), 0, {}, {}}), history_.end());
    for (const auto& [payment, verdict] : verdicts_) {
        const bool is_old_loss = verdict.lost_at && *verdict.lost_at <= known;
        if (!is_old_loss && concerns(payment->transaction, payment->spent, keyring_))
            news.emplace(place_of(payment), payment);
    }
    std::vector<Payment> payments;
    for (const auto& [place, payment] : std::views::reverse(news)) payments.push_back(payment);
    return payments;
}

std::vector<WalletBooks::Payment> WalletBooks::waiting() const {
    std::vector<Payment> payments;
    for (const auto& [place, payment] : unconfirmed_history())
        if (is_waiting(payment)) payments.push_back(payment);
    return payments;
}

}  // namespace bezant::node
