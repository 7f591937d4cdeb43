// SPDX-License-Identifier: Apache-2.0
#include "sim/results/waiting_times.hpp"
#include "core/base/wide.hpp"

#include <algorithm>
#include <cmath>
#include <map>

namespace bezant::sim {

namespace {

/// Replaces each figure that the estimate does not reach by that of the times as they were
/// observed. No wait is shorter than observed, so this is never above the truth, and never falls
/// with time.
void take_bounds(Summary::Confirmation& result, std::span<const Wait> waits, Time end) {
    std::vector<Duration> seen;
    Wide sum = 0;
    for (const auto& [since, until] : waits)
        sum += static_cast<std::uint64_t>(
            seen.emplace_back(std::max(Duration{}, until.value_or(end) - since)).microseconds);
    std::ranges::sort(seen);
    const auto quantile = [&](std::size_t percent) {
        return seen.at((percent * seen.size() - 1) / 100);
    };
    if (result.is_bound(0.5)) result.p50 = quantile(50);
    if (result.is_bound(0.9)) result.p90 = quantile(90);
    if (result.is_bound(0.99)) result.p99 = quantile(99);
    result.mean = Duration{static_cast<std::int64_t>(sum / seen.size())};
}

}  // namespace

Summary::Confirmation waiting_times(std::span<const Wait> waits, Time end) {
    std::vector<Duration> ended;
    std::vector<Duration> censored;
    for (const auto& [since, until] : waits)
        (until ? ended : censored).push_back(until.value_or(end) - since);

    Summary::Confirmation result;
    result.samples = ended.size();
    result.censored = censored.size();
    result.beyond = ended.empty() && censored.empty() ? 0 : 1;
    std::ranges::sort(ended, std::greater{});
    std::ranges::sort(censored, std::greater{});
    double mean_us = 0;
    Duration before;
    while (const std::size_t waiting = ended.size() + censored.size()) {
        const bool ends = censored.empty() || (!ended.empty() && ended.back() <= censored.back());
        std::vector<Duration>& source = ends ? ended : censored;
        const Duration time = std::max(Duration{}, source.back());
        source.pop_back();
        mean_us += result.beyond * static_cast<double>((time - before).microseconds);
        before = time;
        if (result.is_bound(0.5)) result.p50 = time;
        if (result.is_bound(0.9)) result.p90 = time;
        if (result.is_bound(0.99)) result.p99 = time;
        if (ends) result.beyond *= ratio(waiting - 1, waiting);
    }
    result.mean = Duration{std::llround(mean_us)};
    if (result.is_bound(1)) take_bounds(result, waits, end);
    return result;
}

Summary::Stalls stalls_among(std::span<const Wait> waits, Time end, Duration stall_min) {
    std::map<Time, Time> oldest;  // the beginning of the oldest wait, by the moment of its end
    for (const auto& [since, until] : waits) {
        Time& first = oldest.try_emplace(until.value_or(end), since).first->second;
        first = std::min(first, since);
    }
    Summary::Stalls stalls;
    const auto add = [&](Duration span) {
        stalls.longest = std::max(span, stalls.longest.value_or(Duration{}));
        if (span < stall_min || span <= Duration{}) return;
        ++stalls.count;
        stalls.total = stalls.total + span;
    };
    Time since{INT64_MAX};  // of the oldest wait that ends at this moment or later
    for (auto each = oldest.rbegin(); each != oldest.rend(); ++each) {
        since = std::min(since, each->second);
        const auto previous = std::next(each);
        add(each->first - (previous == oldest.rend() ? since : std::max(since, previous->first)));
    }
    return stalls;
}

}  // namespace bezant::sim
