// SPDX-License-Identifier: Apache-2.0
#include "study/statistics/estimator.hpp"

#include <algorithm>

#include "study/statistics/events_of_runs.hpp"
#include "study/statistics/proportion.hpp"

namespace bezant::statistics {

namespace {

Interval within(const Interval& interval, double low, double high) {
    return {std::clamp(interval.low, low, high), std::clamp(interval.high, low, high)};
}

}  // namespace

void Estimator::add(const MeasuredValue& value) {
    values_.add(value.value);
    if (value.whole && *value.whole > 0) {
        reciprocals_ += 1 / *value.whole;
    } else {
        knows_wholes_ = false;
    }
}

Estimate Estimator::estimate() const {
    if (values_.count() == 0) return {};
    return {values_.count(), values_.mean(), interval(), distribution_ == Distribution::exact};
}

/// A series tends to stop when its interval is too narrow by chance, and the fewer its runs, the
/// more. So the rate of misses is divided by 1 + 250 / runs. The constant was found by simulation:
/// with it, exponentially distributed values are covered about 95 % of the time, at worst.
double Estimator::confidence() const {
    if (!may_stop_early_) return default_confidence;
    return 1 - (1 - default_confidence) / (1 + 250 / static_cast<double>(values_.count()));
}

std::optional<Interval> Estimator::interval() const {
    const auto runs = static_cast<double>(values_.count());
    if (distribution_ == Distribution::truth)
        return statistics::interval_of_share(std::clamp(values_.mean(), 0.0, 1.0), runs,
                                             confidence());
    if (values_.count() < 2) return std::nullopt;
    // Whole numbers with a mean below 1 scatter at least nearly as much as independent events do.
    if (distribution_ == Distribution::events ||
        (distribution_ == Distribution::tally && values_.mean() < 1))
        return statistics::interval_of_events(values_, confidence());
    if (distribution_ == Distribution::share) return interval_of_share();
    const auto interval = values_.interval(confidence());
    return distribution_ == Distribution::tally
               ? Interval{std::max(0.0, interval->low), interval->high}
               : interval;
}

/// If run i has n_i cases, the effective sample size of the mean share is runs² / sum(1 / n_i).
Interval Estimator::interval_of_share() const {
    const auto runs = static_cast<double>(values_.count());
    if (knows_wholes_)
        return statistics::interval_of_shares(values_, runs * runs / reciprocals_, confidence());
    // If it is not known of how many cases the shares are, each run is at least one.
    if (values_.variance() == 0 && (values_.mean() == 0 || values_.mean() == 1))
        return statistics::interval_of_share(values_.mean(), runs, confidence());
    return within(*values_.interval(confidence()), 0, 1);
}

}  // namespace bezant::statistics
