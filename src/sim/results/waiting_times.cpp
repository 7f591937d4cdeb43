// SPDX-License-Identifier: Apache-2.0
#include "sim/results/waiting_times.hpp"

#include <algorithm>
#include <cmath>

namespace bezant::sim {

Summary::Confirmation waiting_times(std::vector<Duration> ended, std::vector<Duration> censored) {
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

}  // namespace bezant::sim
