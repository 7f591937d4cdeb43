// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace bezant::keys {

// The subset-sum search by which coin selection finds coins that need no change.

/// After this many steps the search returns the best choice so far. It is Bitcoin Core's
/// TOTAL_TRIES.
inline constexpr std::size_t search_steps_max = 100'000;

/// The sum of a choice must be from `low` to `high`, and have at most `count_max` values.
struct SearchWindow {
    std::uint64_t low = 0;
    std::uint64_t high = 0;
    std::size_t count_max = 0;
};

/// Returns the positions, in ascending order, of the values with the smallest sum within the
/// window. Returns nothing if there are none, or if none are found within search_steps_max. The
/// values must be positive and in descending order, and their sum must fit into 64 bits.
///
/// This is a depth-first search: it includes or excludes each value, largest first. It turns back
/// when the sum is above the window or can no longer reach it, and does not exclude a value only to
/// include an equal one.
[[nodiscard]] std::optional<std::vector<std::size_t>> least_sum_within(
    std::span<const std::uint64_t> values, const SearchWindow& window);

}  // namespace bezant::keys
