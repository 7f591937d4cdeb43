// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

/// The speed of a miner, in hashes per million seconds. In this unit, a millionth of any whole
/// number of hashes per second is exact.
struct HashRate {
    std::uint64_t per_million_seconds = 0;
};

/// Returns the time for this many hashes at this rate, which must not be 0. It is rounded up to a
/// microsecond.
[[nodiscard]] Duration time_of_hashes(std::uint64_t hashes, HashRate rate);

/// Returns the rate of each participant.
[[nodiscard]] std::vector<HashRate> hash_rates(const Scenario& scenario);

}  // namespace bezant::sim
