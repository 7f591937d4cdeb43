// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "sim/scenario.hpp"
#include "sim/scenario/inherited_limits.hpp"

namespace bezant::sim {

/// Returns the mean number of hashes until one begins with so many hexadecimal zeros, at most 15.
[[nodiscard]] constexpr std::uint64_t hashes_for_zeros(std::uint32_t zeros) {
    return std::uint64_t{1} << (4 * zeros);
}

/// Whether `difficulty` is set, and `network.hashes_per_block` has not overridden it.
[[nodiscard]] bool does_difficulty_count(const NetworkSettings& network);

/// If `mining.hash_rate` is "auto", sets it so that all together find a block in four seconds.
void follow_target(Scenario& scenario);

/// Makes the hash rate of rounds automatic if the user has not set it, and has set `difficulty` or
/// a target at which blocks would come faster than in four seconds. `is_chosen` says whether the
/// user has set a key.
void suit_hash_rate(Scenario& scenario, const IsFlagged& is_chosen);

}  // namespace bezant::sim
