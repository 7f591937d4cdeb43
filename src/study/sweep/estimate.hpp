// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "study/report/measure_law.hpp"
#include "study/statistics/estimator.hpp"
#include "study/sweep/plan.hpp"

namespace bezant::sweep {

using statistics::Estimate;
using statistics::Estimator;
using statistics::MeasuredValue;

/// The values of a measure in two cells, in runs with the same seeds.
struct PairedValues {
    std::vector<MeasuredValue> cell;
    std::vector<MeasuredValue> baseline;
};

/// Estimates how much higher the mean is in the cell than in its baseline. Both series must have
/// the same length and be in the order of the seeds.
[[nodiscard]] Estimate difference_of(report::MeasureLaw::Kind law, const PairedValues& pairs,
                                     bool may_stop_early = false);

/// Whether the estimate is precise enough for the rule, so that the cell can end.
[[nodiscard]] bool is_enough(const StopRule& rule, const Estimate& estimate);

}  // namespace bezant::sweep
