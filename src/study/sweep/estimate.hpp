// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "study/report/measure_law.hpp"
#include "study/statistics/interval.hpp"
#include "study/statistics/sample_mean.hpp"
#include "study/sweep/plan.hpp"

namespace bezant::sweep {

/// An estimate of a measure's mean, from the runs of a cell.
struct Estimate {
    std::uint64_t runs = 0;
    std::optional<double> mean{};
    std::optional<statistics::Interval> interval{};
    /// Whether an interval without width means that the value is known, not that the runs happened
    /// to be equal.
    bool is_exact = false;
};

/// The value of a measure in a run.
struct MeasuredValue {
    double value = 0;
    /// Of a share: the number of cases of which it is a share, if it is known.
    std::optional<double> whole{};
};

/// Computes an estimate from a measure's values, which must be added in the order of the seeds.
class Estimator {
public:
    explicit Estimator(report::MeasureLaw::Kind law) : law_(law) {}

    void add(const MeasuredValue& value);
    [[nodiscard]] Estimate estimate() const;

private:
    [[nodiscard]] std::optional<statistics::Interval> interval() const;
    [[nodiscard]] statistics::Interval interval_of_share() const;

    report::MeasureLaw::Kind law_;
    statistics::SampleMean values_;
    bool knows_wholes_ = true;
    double reciprocals_ = 0;  ///< sum of 1 / whole
};

/// The values of a measure in two cells, in runs with the same seeds.
struct PairedValues {
    std::vector<MeasuredValue> cell;
    std::vector<MeasuredValue> baseline;
};

/// Estimates how much higher the mean is in the cell than in its baseline. Both series must have
/// the same length and be in the order of the seeds.
[[nodiscard]] Estimate difference_of(report::MeasureLaw::Kind law, const PairedValues& pairs);

/// Whether the estimate is precise enough for the rule, so that the cell can end.
[[nodiscard]] bool is_enough(const StopRule& rule, const Estimate& estimate);

}  // namespace bezant::sweep
