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

std::vector<std::uint32_t> miners_of(const Scenario& scenario) {
    const MiningSettings& settings = scenario.mining;
    std::vector<std::uint32_t> miners = settings.named_miners;
    if (!settings.miners || miners.empty()) {
        miners.resize(settings.miners.value_or(scenario.participants));
        std::iota(miners.begin(), miners.end(), 0U);
    }
    std::erase_if(miners, [&](std::uint32_t who) { return who >= scenario.participants; });
    return miners;
}

std::vector<HashRate> hash_rates(const Scenario& scenario) {
    const MiningSettings& settings = scenario.mining;
    const std::vector<std::uint32_t> miners = miners_of(scenario);
    std::vector<HashRate> rates(scenario.participants);
    for (const std::uint32_t who : miners)
        if (who < settings.shares.size()) rates[who] = {settings.hash_rate * settings.shares[who]};
    if (!settings.shares.empty()) return rates;

    std::vector<std::uint64_t> parts;
    for (const std::uint32_t who : miners)
        parts.push_back(who < settings.weights.size() ? settings.weights[who] : 0);
    if (settings.weights.empty())
        parts = miners_parts(settings.law, static_cast<std::uint32_t>(miners.size()),
                             Random{scenario.seed}.stream("hash rates"));
    const auto sum = std::accumulate(parts.begin(), parts.end(), Wide{});
    if (sum == 0) return rates;
    const Wide all = static_cast<Wide>(settings.hash_rate) * one_million;
    for (std::size_t i = 0; i < miners.size(); ++i)
        rates[miners[i]] = {static_cast<std::uint64_t>(all * parts[i] / sum)};
    return rates;
}

}  // namespace bezant::sim
