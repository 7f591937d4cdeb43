// SPDX-License-Identifier: Apache-2.0
#include "sim/mining/hash_rate.hpp"

#include <algorithm>
#include <numeric>

#include "core/base/check.hpp"
#include "core/base/wide.hpp"

namespace bezant::sim {

Duration time_of_hashes(std::uint64_t hashes, HashRate rate) {
    CHECK(rate.per_million_seconds > 0, "a miner has a hash rate above zero");
    constexpr std::uint64_t microseconds_per_million_seconds = 1'000'000'000'000;
    const Wide scaled = static_cast<Wide>(hashes) * microseconds_per_million_seconds;
    const Wide time = (scaled + rate.per_million_seconds - 1) / rate.per_million_seconds;
    // Longer than any run, and can still be added to a time without overflow.
    constexpr std::int64_t never = INT64_MAX / 4;
    return {time > Wide{never} ? never : static_cast<std::int64_t>(time)};
}

HashRate sum_of(std::span<const HashRate> rates) {
    HashRate sum;
    for (const HashRate rate : rates) sum.per_million_seconds += rate.per_million_seconds;
    return sum;
}

std::vector<HashRate> hash_rates(const Scenario& scenario) {
    const MiningSettings& settings = scenario.mining;
    const std::uint32_t miners =
        std::min(settings.miners.value_or(scenario.participants), scenario.participants);
    std::vector<HashRate> rates(scenario.participants);
    for (std::size_t who = 0; who < std::min<std::size_t>(miners, settings.shares.size()); ++who)
        rates[who] = {settings.hash_rate * settings.shares[who]};
    if (!settings.shares.empty()) return rates;
    std::vector<std::uint64_t> parts = settings.weights;
    if (parts.empty())
        parts = miners_parts(settings.law, miners, Random{scenario.seed}.stream("hash rates"));
    parts.resize(miners);
    const auto sum = std::accumulate(parts.begin(), parts.end(), Wide{});
    if (sum == 0) return rates;
    const Wide all = static_cast<Wide>(settings.hash_rate) * one_million;
    for (std::uint32_t who = 0; who < miners; ++who)
        rates[who] = {static_cast<std::uint64_t>(all * parts[who] / sum)};
    return rates;
}

}  // namespace bezant::sim
