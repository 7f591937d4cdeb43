// SPDX-License-Identifier: Apache-2.0
#include "core/rules/bounded.hpp"

#include <algorithm>
#include <bit>

namespace bezant {

CompactTarget bounded_target_limit(CompactTarget first) {
    const auto limit = checked_multiply(target_from_compact(first).value(), bounded_easing_max);
    return compact_from_target(limit.value_or(Uint256::max()));
}

std::int64_t counted_gap_max(const Parameters& parameters) {
    return parameters.future_seconds_max + std::int64_t{6} * parameters.block_interval_seconds;
}

// Lag beyond the floor would save up easy blocks.
std::int64_t bounded_lag_after(std::int64_t lag, std::int64_t gap, const Parameters& parameters) {
    constexpr std::int64_t halvings_max = std::countr_zero(bounded_easing_max);
    const std::int64_t counted = std::clamp<std::int64_t>(gap, 0, counted_gap_max(parameters));
    return std::min(lag + counted - parameters.block_interval_seconds,
                    halvings_max * parameters.half_life_seconds);
}

}  // namespace bezant
