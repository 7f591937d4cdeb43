// SPDX-License-Identifier: Apache-2.0
#include "study/statistics/proportion.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/check.hpp"
#include "study/statistics/quantile.hpp"

namespace bezant::statistics {

Interval interval_of_proportion(std::uint64_t successes, std::uint64_t trials, double confidence) {
    CHECK(trials > 0 && successes <= trials, "there are trials, and no more successes than trials");
    const auto count = static_cast<double>(trials);
    return interval_of_share(static_cast<double>(successes) / count, count, confidence);
}

Interval interval_of_share(double share, double trials, double confidence) {
    CHECK(trials > 0 && share >= 0 && share <= 1, "there are trials, and a share is from 0 to 1");
    const double quantile = normal_quantile(confidence);
    const double square = quantile * quantile;
    const double centre = (share + square / (2 * trials)) / (1 + square / trials);
    const double half_width =
        quantile / (1 + square / trials) *
        std::sqrt(share * (1 - share) / trials + square / (4 * trials * trials));
    // If all trials had the same result, that end is exactly 0 or 1; rounding must not move it.
    return {share == 0 ? 0.0 : std::max(0.0, centre - half_width),
            share == 1 ? 1.0 : std::min(1.0, centre + half_width)};
}

}  // namespace bezant::statistics
