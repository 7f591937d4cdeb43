// SPDX-License-Identifier: Apache-2.0
#include "core/participant/signing/flood_gate.hpp"

#include <algorithm>
#include <ranges>

namespace bezant {

namespace {

/// The budget grows by one in so long.
constexpr Duration refill_time{seconds(86'400).microseconds /
                               static_cast<std::int64_t>(FloodGate::budget_a_day)};

}  // namespace

void FloodGate::note_block(BlockIndex block, Time now) {
    refill(now);
    const Height height = archive_.blocks()[block].height;
    first_connected_ = std::min(first_connected_.value_or(height), height);
    while (!connected_.empty() && connected_.back().first >= height) connected_.pop_back();
    while (!connected_.empty() && now - connected_.front().second > coin_age_max)
        connected_.pop_front();
    connected_.emplace_back(height, now);
    if (undone_.empty()) return;
    for (const TransactionIndex payment : archive_.body(block))
        undone_.erase(archive_.transactions()[payment].id);
}

void FloodGate::note_undone(const TipChange& change) {
    for (const BlockIndex block : change.disconnected)
        for (const TransactionIndex payment : archive_.body(block).subspan(1))
            undone_.insert(archive_.transactions()[payment].id);
}

/// A block from before the start has only its own time. It is at least as old as this run.
Duration FloodGate::age_of(Height height, BlockIndex tip, Time now) const {
    Duration age = coin_age_max;
    if (!first_connected_ || height < *first_connected_) {
        const BlockTree& blocks = archive_.blocks();
        const Time made = from_unix_seconds(blocks[blocks.ancestor(tip, height)].header.time);
        age = now - std::min(made, started_at_);
    } else if (height >= connected_.front().first) {
        age = now - std::ranges::lower_bound(connected_, height, {}, [](const auto& each) {
                        return each.first;
                    })->second;
    }
    return std::clamp(age, Duration{}, coin_age_max);
}

std::optional<Time> FloodGate::due_at(TransactionIndex payment, BlockIndex tip, Time now) const {
    const TransactionFact& fact = archive_.transactions()[payment];
    std::vector<std::pair<Amount, Duration>> coins;
    for (const CoinIndex spent : fact.spends) {
        const CoinLookup found = archive_.coins_at(tip).at(spent);
        if (found.state == CoinState::unknown) continue;
        coins.emplace_back(found.coin.output.amount, age_of(found.coin.height, tip, now));
    }
    const Wide price = price_of(disk_weight_of(fact.transaction));
    const auto is_early = [&](std::int64_t later) {
        Wide worth = 0;
        for (const auto& [amount, age] : coins)
            worth += worth_of(amount, age + milliseconds(later));
        return worth < price;
    };
    if (!is_early(0)) return now;
    const auto waits = std::views::iota(std::int64_t{1}, coin_age_max.microseconds / 1'000 + 1);
    const auto first = std::ranges::partition_point(waits, is_early);
    if (first == waits.end()) return std::nullopt;
    return now + milliseconds(*first);
}

// A clock that was set back makes no coin younger. One that was set ahead fills at most the budget.
void FloodGate::refill(Time now) {
    if (const Duration back = refilled_at_ - now; back > Duration{}) {
        started_at_ = started_at_ - back;
        for (auto& [height, time] : connected_) time = time - back;
        refilled_at_ = now;
    }
    const std::int64_t added = (now - refilled_at_).microseconds / refill_time.microseconds;
    refilled_at_ = refilled_at_ + refill_time * added;
    budget_ = std::min(budget_max, budget_ + static_cast<std::uint64_t>(added));
}

FloodGate::Verdict FloodGate::judge(const Mempool& pool, BlockIndex tip, std::size_t signers,
                                    Time now) {
    constexpr Time never{INT64_MAX};
    refill(now);
    Verdict verdict;
    std::uint64_t left = budget_;
    const auto look_again_at = [&](Time time) {
        if (time > now && time != never) verdict.next = std::min(verdict.next.value_or(time), time);
    };
    for (const TransactionIndex payment : pool.payments()) {
        const auto parents = pool.entry(payment)->parents();
        const auto passes = [&](TransactionIndex each) { return verdict.passing.contains(each); };
        // A child that is due must not carry held parents with it.
        if (!std::ranges::all_of(parents, passes)) continue;
        const Time due = due_at(payment, tip, now).value_or(never);
        verdict.has_due = verdict.has_due || (due == now && parents.empty());
        look_again_at(due);
        const std::uint64_t cost = due == now ? 0 : cost_of(payment, signers);
        if (cost <= left) {
            left -= cost;
            verdict.passing.insert(payment);
        } else if (cost <= budget_max) {
            look_again_at(now + refill_time * static_cast<std::int64_t>(cost - left));
        }
    }
    verdict.held = pool.size() - verdict.passing.size();
    return verdict;
}

void FloodGate::pay_for(BlockIndex proposed, std::size_t signers, Time now) {
    refill(now);
    const BlockIndex tip = archive_.blocks()[proposed].parent;
    for (const TransactionIndex payment : archive_.body(proposed).subspan(1))
        if (due_at(payment, tip, now) != now)
            budget_ -= std::min(budget_, cost_of(payment, signers));
}

/// Returns what a payment that is not due takes from the budget.
std::uint64_t FloodGate::cost_of(TransactionIndex payment, std::size_t signers) const {
    const TransactionFact& fact = archive_.transactions()[payment];
    return undone_.contains(fact.id) ? 0 : signers * disk_weight_of(fact.transaction);
}

}  // namespace bezant
