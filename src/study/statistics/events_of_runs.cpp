// SPDX-License-Identifier: Apache-2.0
#include "study/statistics/events_of_runs.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/check.hpp"
#include "study/statistics/proportion.hpp"
#include "study/statistics/quantile.hpp"

namespace bezant::statistics {

namespace {

/// Returns how many times the variance between runs exceeds the one by chance alone, and at least
/// 1. The excess is estimated from few runs, so it is increased: by the fourth power of the ratio
/// of Student's and the normal quantile. Of the powers tried, this one brings the coverage closest
/// to the confidence, for 5 to 40 runs.
double design_effect(const SampleMean& runs, double variance_by_chance, double confidence) {
    if (variance_by_chance <= 0) return 1;
    const double degrees = static_cast<double>(runs.count()) - 1;
    const double ratio = student_quantile(confidence, degrees) / normal_quantile(confidence);
    const double excess = runs.variance() / variance_by_chance - 1;
    return std::max(1.0, 1 + excess * std::pow(ratio, 4));
}

}  // namespace

Interval interval_of_events(const SampleMean& runs, double confidence) {
    CHECK(runs.count() > 1 && runs.mean() >= 0, "two runs or more have numbers of events");
    const double effect = design_effect(runs, runs.mean(), confidence);
    const double scale = effect / static_cast<double>(runs.count());
    const double events = runs.mean() / scale;
    const double quantile = normal_quantile(confidence);
    const double centre = events + quantile * quantile / 2;
    const double half_width = quantile * std::sqrt(events + quantile * quantile / 4);
    // Without events, rounding must not move the lower end away from 0.
    return {events == 0 ? 0.0 : std::max(0.0, centre - half_width) * scale,
            (centre + half_width) * scale};
}

Interval interval_of_shares(const SampleMean& runs, double trials, double confidence) {
    CHECK(runs.count() > 1 && trials > 0, "two runs or more have shares of something");
    const double share = std::clamp(runs.mean(), 0.0, 1.0);
    const double variance_by_chance =
        share * (1 - share) / trials * static_cast<double>(runs.count());
    return interval_of_share(share, trials / design_effect(runs, variance_by_chance, confidence),
                             confidence);
}

}  // namespace bezant::statistics
