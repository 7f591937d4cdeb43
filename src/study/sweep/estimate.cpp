// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/estimate.hpp"

#include <cmath>

#include "core/base/check.hpp"
#include "study/statistics/difference.hpp"

namespace bezant::sweep {

Estimate difference_of(report::MeasureLaw::Kind law, const PairedValues& pairs,
                       bool may_stop_early) {
    CHECK(pairs.cell.size() == pairs.baseline.size(), "each run of one cell has a partner");
    const auto estimate_of = [&](const std::vector<MeasuredValue>& values) {
        Estimator estimator{law, may_stop_early};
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
