// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "study/statistics/interval.hpp"

namespace bezant::statistics {

/// Returns Wilson's interval for the probability of an event that happened `successes` times in
/// `trials` (Wilson 1927; recommended by Brown, Cai and DasGupta 2001). It stays within 0 and 1,
/// and has a positive width even if all trials had the same result. There must be at least one
/// trial, and `confidence` must be between 0 and 1.
[[nodiscard]] Interval interval_of_proportion(std::uint64_t successes, std::uint64_t trials,
                                              double confidence = default_confidence);

/// Returns the same interval for a share of 0 to 1 that carries as much information as this number
/// of independent trials, which may be a fraction above 0.
[[nodiscard]] Interval interval_of_share(double share, double trials,
                                         double confidence = default_confidence);

}  // namespace bezant::statistics
