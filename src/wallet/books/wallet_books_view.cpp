// SPDX-License-Identifier: Apache-2.0
// The part of WalletBooks that answers questions: balance, coins and history.
// Each confirmed, unspent coin is in `free_`, `immature_` or `mature_and_reserved_`. A coin is
// *reserved* if a waiting payment spends it. `verdicts_` has the states of unconfirmed payments.
// `graph_.seen` lists sightings by height, and `is_in_history` picks those on the present chain.
#include <algorithm>

#include <ranges>
#include "wallet/books/usual_work.hpp"
#include "wallet/books/wallet_books.hpp"

namespace bezant {

WalletBalance WalletBooks::balance() const {
    WalletBalance balance;
    balance.spendable = free_.sum();
    for (const auto& [coin, output] : immature_)
        if (!reserved_.contains(coin)) add(balance.immature, output.amount);
    for (const UnspentCoin& coin : waiting_coins()) {
        if (coin.is_reserved) continue;
        add(coin.is_change ? balance.waiting_change : balance.waiting_incoming, coin.output.amount);
    }
    return balance;
}

// Sums the free coins with at least so many confirmations; for 0, also the waiting change.
Amount WalletBooks::spendable(std::uint32_t confirmations) const {
    Amount sum = free_.sum();
    if (confirmations == 0) add(sum, balance().waiting_change);
    visit_recent(confirmations, [&](Payment payment, std::size_t index) {
        if (free_.contains(payment->coin_at(index)))
            sum.value -= payment->transaction.outputs[index].amount.value;
    });
    return sum;
}

Amount WalletBooks::received_by(const Address& address, std::uint32_t confirmations,
                                bool with_immature) const {
    // Start from all confirmed income, and subtract what is too young. For 0 confirmations, add the
    // waiting payments.
    const auto found = received_.find(address.key());
    Wide sum = found == received_.end() ? 0 : found->second;
    const auto pays_address = [&](Payment payment, std::size_t index) {
        const auto paid = income_at(payment, index);
        return paid && paid->key() == address.key();
    };
    std::map<OutPoint, Output> too_young;
    visit_recent(confirmations, [&](Payment payment, std::size_t index) {
        if (pays_address(payment, index))
            too_young.emplace(payment->coin_at(index), payment->transaction.outputs[index]);
    });
    for (const auto& [coin, output] : immature_)
        if (!with_immature && output.owner == address.key()) too_young.emplace(coin, output);
    for (const auto& [coin, output] : too_young) sum -= output.amount.value;
    if (confirmations > 0) return keys::at_most_largest(sum);
    for (const auto& [payment, verdict] : verdicts_) {
        const std::vector<Output>& outputs = payment->transaction.outputs;
        for (std::size_t index = 0; index < outputs.size(); ++index)
            if (pays_address(payment, index) && counts(payment)) sum += outputs[index].amount.value;
    }
    return keys::at_most_largest(sum);
}

std::span<const Income> WalletBooks::incomes_of(const Address& address) const {
    if (!incomes_) {
        incomes_.emplace();
        for (const auto& seen : graph_.seen({}, next_height()))
            if (is_in_history(seen)) index_incomes(seen.payment, *on_chain(seen.payment));
    }
    return incomes_->of(address);
}

// Blocks with unusually little work are cheap to undo, so each *weighs* less than one confirmation.
// On a signed network `blocks_for` is 0 or 1, and one block weighs more than anybody waits for.
std::uint32_t WalletBooks::weighed(std::uint32_t confirmations) const {
    if (are_blocks_final()) return blocks_for(confirmations) * signed_confirmations;
    return weighed_confirmations(confirmations, ledger_.work_of_newest(confirmations),
                                 ledger_.usual_work());
}

// The inverse of `weighed`: a binary search for the fewest confirmations that reach this weight.
std::uint32_t WalletBooks::confirmations_to_weigh(std::uint32_t weight) const {
    const auto candidates = std::views::iota(weight, std::max(weight, next_height().value + 1));
    const auto first = std::ranges::partition_point(
        candidates, [&](std::uint32_t count) { return weighed(count) < weight; });
    return weight + static_cast<std::uint32_t>(first - candidates.begin());
}

// Whether a payment from others is not safe yet, and weighs less than its number of confirmations.
bool WalletBooks::has_cheap_confirmations() const {
    const std::uint32_t end = next_height().value + 1;
    const Height first_unsafe{end - std::min(end, confirmations_to_weigh(safe_confirmations))};
    return std::ranges::any_of(graph_.seen(first_unsafe, next_height()), [&](const auto& seen) {
        const std::uint32_t confirmations = next_height().value - seen.height.value;
        const bool is_coinbase = seen.position == 0;
        return !is_coinbase && weighed(confirmations) < confirmations && is_in_history(seen) &&
               meaning_of(*seen.payment, graph_, keyring_).kind == PaymentKind::others;
    });
}

/// Visits the outputs of the confirmed payments with fewer than `confirmations`. The lowest such
/// height is `next_height() + 1 - confirmations`.
void WalletBooks::visit_recent(std::uint32_t confirmations,
                               const std::function<void(Payment, std::size_t)>& visit) const {
    const std::uint32_t end = next_height().value + 1;
    for (const auto& seen :
         graph_.seen(Height{end - std::min(end, confirmations)}, next_height())) {
        if (!is_in_history(seen)) continue;
        for (std::size_t i = 0; i < seen.payment->transaction.outputs.size(); ++i)
            visit(seen.payment, i);
    }
}

/// Returns the wallet's coins in waiting payments, without setting `is_usable`. A payment *counts*
/// if a mempool holds it, or if it spends the wallet's coins and no double spend contests it.
std::vector<UnspentCoin> WalletBooks::waiting_coins() const {
    std::vector<UnspentCoin> coins;
    for (const auto& [payment, verdict] : verdicts_) {
        if (!counts(payment)) continue;
        for (std::uint32_t i = 0; i < payment->transaction.outputs.size(); ++i) {
            const Output& output = payment->transaction.outputs[i];
            if (!is_ours(output, keyring_)) continue;
            coins.push_back({.outpoint = payment->coin_at(i),
                             .output = output,
                             .is_reserved = reserved_.contains(payment->coin_at(i)),
                             .is_change = verdict.is_trusted});
        }
    }
    std::ranges::sort(coins, {}, &UnspentCoin::outpoint);
    return coins;
}

void WalletBooks::each_coin(const std::function<void(const OutPoint&)>& visit) const {
    for (const keys::SpentCoin& coin : free_) visit(coin.coin);
    for (const auto* coins : {&immature_, &mature_and_reserved_})
        for (const auto& [coin, output] : *coins) visit(coin);
}

// The coins are grouped by payment, because sorting payments is far faster than sorting coins if
// somebody has sent thousands at once.
std::vector<UnspentCoin> WalletBooks::unspent() const {
    std::map<TransactionId, std::vector<std::uint32_t>> confirmed;
    each_coin([&](const OutPoint& coin) { confirmed[coin.transaction].push_back(coin.index); });
    std::vector<UnspentCoin> coins = waiting_coins();
    for (UnspentCoin& coin : coins) coin.is_usable = is_usable(coin.outpoint);
    const std::ptrdiff_t waiting = std::ssize(coins);
    coins.reserve(coins.size() + free_.size() + immature_.size() + mature_and_reserved_.size());
    for (auto& [id, indexes] : confirmed) {
        const Payment creator = graph_.find(id);
        const std::uint32_t confirmations = next_height().value - on_chain(creator)->height.value;
        std::ranges::sort(indexes);
        for (const std::uint32_t index : indexes) {
            const bool is_mature = !immature_.contains({id, index});
            const bool is_reserved = reserved_.contains({id, index});
            coins.push_back({.outpoint = {id, index},
                             .output = *creator->output(index),
                             .confirmations = confirmations,
                             .is_mature = is_mature,
                             .is_reserved = is_reserved,
                             .is_usable = is_mature && !is_reserved});
        }
    }
    std::ranges::inplace_merge(coins, coins.begin() + waiting, {}, &UnspentCoin::outpoint);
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
        item.weighed_confirmations = weighed(item.confirmations);
        item.is_final = are_blocks_final();
    } else {
        item.rivals = verdict_of(payment)->rivals;
        // A stuck payment waits, but no mempool holds it. An undone one was also in a block once.
        item.is_stuck = is_waiting(payment) && !is_held(payment) && !is_behind_;
        item.is_undone = item.is_stuck && !payment->sightings.empty();
        item.is_impossible = verdict_of(payment)->is_impossible;
    }
    return item;
}

/// Returns a payment's sort key in the history: height, position in the block, time and id. A
/// waiting payment sorts after all blocks, and a failed one after the block of its `seen_height`.
WalletBooks::Place WalletBooks::place_of(Payment payment) const {
    if (const Sighting* const block = on_chain(payment))
        return {block->height, block->position, {}, {}};
    const Height height = is_waiting(payment) ? Height{UINT32_MAX} : payment->seen_height;
    return {height, UINT32_MAX, payment->seen_at, payment->id};
}

void WalletBooks::sort_newest_first(std::vector<Payment>& payments) const {
    std::vector<std::pair<Place, Payment>> placed;
    placed.reserve(payments.size());
    for (const Payment payment : payments) placed.emplace_back(place_of(payment), payment);
    std::ranges::sort(placed, std::greater{});
    std::ranges::copy(std::views::values(placed), payments.begin());
}

std::map<WalletBooks::Place, WalletBooks::Payment> WalletBooks::unconfirmed_history() const {
    std::map<Place, Payment> history;
    for (const Payment payment : unconfirmed_)
        if (concerns(payment->transaction, payment->spent, keyring_))
            history.emplace(place_of(payment), payment);
    return history;
}

// Visits the history from new to old, until `visit` returns false. It starts with the first payment
// older than `after`, if that is given. It merges the confirmed payments with the unconfirmed ones.
void WalletBooks::visit_history(Payment after, const std::function<bool(Payment)>& visit) const {
    std::map<Place, Payment> unconfirmed = unconfirmed_history();
    for (const auto& [reward, verdict] : lost_rewards_)
        if (concerns(reward->transaction, {}, keyring_))
            unconfirmed.emplace(place_of(reward), reward);
    const Place end = after == nullptr ? Place{next_height(), 0, {}, {}} : place_of(after);
    std::reverse_iterator off_chain{after == nullptr ? unconfirmed.end()
                                                     : unconfirmed.lower_bound(end)};
    const auto& [end_height, end_position, end_time, end_id] = end;
    for (const auto& seen : std::views::reverse(graph_.seen({}, end_height, end_position))) {
        if (!is_in_history(seen)) continue;
        for (; off_chain != unconfirmed.rend() && off_chain->first > place_of(seen.payment);
             ++off_chain)
            if (!visit(off_chain->second)) return;
        if (!visit(seen.payment)) return;
    }
    while (off_chain != unconfirmed.rend() && visit(off_chain->second)) ++off_chain;
}

std::vector<WalletBooks::Payment> WalletBooks::history() const {
    std::vector<Payment> payments;
    visit_history(nullptr, [&](Payment payment) {
        payments.push_back(payment);
        return true;
    });
    std::ranges::reverse(payments);
    return payments;
}

// Returns, newest first, what is new to a caller who knows the chain up to the height `known`: the
// payments confirmed above it, and the unconfirmed ones that were not lost by then. A stale block
// may be higher than the tip. Its lost reward is then included only up to height `known + ahead`.
std::vector<WalletBooks::Payment> WalletBooks::since(Height known, std::uint32_t ahead) const {
    const Height first = next(known);
    const Height end{first.value + std::min(ahead, UINT32_MAX - first.value)};
    std::map<Place, Payment> news;
    for (const auto& seen : graph_.seen(first, std::max(end, next_height()))) {
        const Payment payment = seen.payment;
        if (is_in_history(seen) ||
            (lost_rewards_.contains(payment) && concerns(payment->transaction, {}, keyring_)))
            news.emplace(place_of(payment), payment);
    }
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

std::vector<WalletBooks::Payment> WalletBooks::failed() const {
    std::vector<Payment> payments = failed_;
    sort_newest_first(payments);
    std::ranges::reverse(payments);
    return payments;
}

}  // namespace bezant
