// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cmath>

namespace bezant::sim {

/// Returns by how many standard deviations a Poisson count differs from its mean, in either
/// direction. The square root of such a count has the standard deviation 1/2 whatever the mean, and
/// the added 1 keeps the result cautious for small counts. A binomial count varies less.
[[nodiscard]] inline double standard_deviations(double count, double mean) {
    if (count > mean) return 2 * (std::sqrt(count) - std::sqrt(mean));
    return 2 * std::fmax(0.0, std::sqrt(mean) - std::sqrt(count + 1));
}

/// Chance alone exceeds this many standard deviations in fewer than 1 of 10,000 runs.
inline constexpr double chance_deviations_max = 4.5;

/// Whether a count differs from its mean by more than chance explains, and by more than 2 %.
/// Smaller differences are significant in long runs, but change no conclusion.
[[nodiscard]] inline bool is_beyond_chance(double count, double mean,
                                           double deviations_max = chance_deviations_max) {
    constexpr double tolerance = 0.02;
    return std::abs(count - mean) > tolerance * mean &&
           standard_deviations(count, mean) > deviations_max;
}

}  // namespace bezant::sim
