// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/estimate.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/check.hpp"
#include "study/statistics/difference.hpp"
#include "study/statistics/events_of_runs.hpp"
#include "study/statistics/proportion.hpp"

namespace bezant::sweep {

namespace {

using Law = report::MeasureLaw::Kind;
using statistics::Interval;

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
    return {values_.count(), values_.mean(), interval(), law_ == Law::exact};
}

std::optional<Interval> Estimator::interval() const {
    const auto runs = static_cast<double>(values_.count());
    if (law_ == Law::truth)
        return statistics::interval_of_share(std::clamp(values_.mean(), 0.0, 1.0), runs);
    if (values_.count() < 2) return std::nullopt;
    // Whole numbers with a mean below 1 scatter at least nearly as much as independent events do.
    if (law_ == Law::events || (law_ == Law::tally && values_.mean() < 1))
        return statistics::interval_of_events(values_);
    if (law_ == Law::share) return interval_of_share();
    const auto interval = values_.interval();
    return law_ == Law::tally ? Interval{std::max(0.0, interval->low), interval->high} : interval;
}

/// The mean of shares of 1 / n cases each has the variance of a share of runs² / sum(n) cases.
Interval Estimator::interval_of_share() const {
    const auto runs = static_cast<double>(values_.count());
    if (knows_wholes_) return statistics::interval_of_shares(values_, runs * runs / reciprocals_);
    // If it is not known of how many cases the shares are, each run is at least one.
    if (values_.variance() == 0 && (values_.mean() == 0 || values_.mean() == 1))
        return statistics::interval_of_share(values_.mean(), runs);
    return within(*values_.interval(), 0, 1);
}

Estimate difference_of(Law law, const PairedValues& pairs) {
    CHECK(pairs.cell.size() == pairs.baseline.size(), "each run of one cell has a partner");
    const auto estimate_of = [&](const std::vector<MeasuredValue>& values) {
        Estimator estimator{law};
        for (const MeasuredValue& value : values) estimator.add(value);
        return estimator.estimate();
    };
    const auto numbers_of = [](const std::vector<MeasuredValue>& values) {
        std::vector<double> numbers;
        for (const MeasuredValue& value : values) numbers.push_back(value.value);
        return numbers;
    };
    const Estimate cell = estimate_of(pairs.cell);
    const Estimate baseline = estimate_of(pairs.baseline);
    if (!cell.mean) return {};
    Estimate difference{cell.runs, *cell.mean - *baseline.mean, {}, cell.is_exact};
    if (cell.interval && baseline.interval) {
        difference.interval = statistics::interval_of_difference(
            {*cell.mean, *cell.interval}, {*baseline.mean, *baseline.interval},
            statistics::correlation_of(numbers_of(pairs.cell), numbers_of(pairs.baseline)));
    }
    return difference;
}

bool is_enough(const StopRule& rule, const Estimate& estimate) {
    if (!estimate.interval || estimate.runs < rule.seeds_min) return false;
    const double half_width = estimate.interval->half_width();
    // Runs that happened to be equal do not show how far others can be from them.
    if (half_width == 0 && !estimate.is_exact) return false;
    if (rule.half_width && half_width <= *rule.half_width) return true;
    return rule.relative_half_width &&
           half_width <= *rule.relative_half_width * std::abs(*estimate.mean);
}

}  // namespace bezant::sweep
