// SPDX-License-Identifier: Apache-2.0
#include "sim/results/waiting_times.hpp"

#include <algorithm>
#include <cmath>
#include <map>

namespace bezant::sim {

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
    return result;
}

Summary::Stalls stalls_among(std::span<const Wait> waits, Time end, Duration stall_min) {
    std::map<Time, Time> oldest;  // the beginning of the oldest wait, by the moment of its end
    for (const auto& [since, until] : waits) {
        if (!until) continue;
        Time& first = oldest.try_emplace(*until, since).first->second;
        first = std::min(first, since);
    }
    Summary::Stalls stalls;
    const auto add = [&](Duration span) {
        stalls.longest = std::max(span, stalls.longest.value_or(Duration{}));
        if (span < stall_min || span <= Duration{}) return;
        ++stalls.count;
        stalls.total = stalls.total + span;
    };
    // Signers end a stall with a small block, and confirm the older payments in the next ones.
    for (auto later = oldest.rbegin(); later != oldest.rend(); ++later) {
        const auto earlier = std::next(later);
        if (earlier != oldest.rend() && later->first - earlier->first < seconds(5))
            earlier->second = std::min(earlier->second, later->second);
    }
    std::optional<Time> previous;
    for (const auto& [until, since] : oldest) {
        add(until - std::max(since, previous.value_or(since)));
        previous = until;
    }
    Duration last;
    for (const auto& [since, until] : waits)
        if (!until && previous <= since) last = std::max(last, end - since);
    if (!waits.empty()) add(last);
    return stalls;
}

}  // namespace bezant::sim
