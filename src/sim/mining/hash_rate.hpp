// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include <span>
#include "core/base/time.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

/// The speed of a miner, in hashes per million seconds. In this unit, a millionth of any whole
/// number of hashes per second is exact.
struct HashRate {
    std::uint64_t per_million_seconds = 0;
};

/// The most hashes a second that all participants together may have, so that a HashRate holds them.
inline constexpr std::uint64_t hash_rate_max = 18'000'000'000'000;

/// Returns the time for this many hashes at this rate, which must not be 0. It is rounded up to a
/// microsecond.
[[nodiscard]] Duration time_of_hashes(std::uint64_t hashes, HashRate rate);

/// Returns the sum of the rates of a scenario's participants.
[[nodiscard]] HashRate sum_of(std::span<const HashRate> rates);

/// Returns the rate of each participant.
[[nodiscard]] std::vector<HashRate> hash_rates(const Scenario& scenario);

/// Returns the participants that `mining.miners` lets mine, as far as they exist.
[[nodiscard]] std::vector<std::uint32_t> miners_of(const Scenario& scenario);

}  // namespace bezant::sim
