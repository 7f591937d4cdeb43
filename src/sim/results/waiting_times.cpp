// SPDX-License-Identifier: Apache-2.0
#include "sim/results/waiting_times.hpp"

#include <algorithm>
#include <cmath>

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

Summary::Stalls stalls_among(std::vector<Wait> waits, Time end, Duration stall_min) {
    const auto end_of = [end](const Wait& wait) { return wait.until.value_or(end); };
    std::ranges::sort(waits, std::greater{}, end_of);
    Summary::Stalls stalls;
    Time oldest = end;  // the beginning of the oldest wait that lasts until this one's end
    for (std::size_t i = 0; i < waits.size(); ++i) {
        oldest = std::min(oldest, waits[i].since);
        const Time begin = i + 1 < waits.size() ? std::max(oldest, end_of(waits[i + 1])) : oldest;
        const Duration span = std::max(Duration{}, end_of(waits[i]) - begin);
        stalls.longest = std::max(span, stalls.longest.value_or(span));
        if (span < stall_min || span == Duration{}) continue;
        ++stalls.count;
        stalls.total = stalls.total + span;
    }
    return stalls;
}

}  // namespace bezant::sim
