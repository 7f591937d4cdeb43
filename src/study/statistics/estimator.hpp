// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "study/statistics/interval.hpp"
#include "study/statistics/sample_mean.hpp"

namespace bezant::statistics {

/// How a measure varies between runs. This decides the confidence interval of its mean.
enum class Distribution : std::uint8_t {
    number,  ///< any number
    exact,   ///< follows from the scenario: equal values in all runs are no coincidence
    truth,   ///< 1 or 0, independently in each run
    share,   ///< from 0 to 1
    events,  ///< how often something happened by chance
    tally,   ///< how often something happened, for the most part not by chance
};

/// An estimate of a measure's mean, from runs with different seeds.
struct Estimate {
    std::uint64_t runs = 0;
    std::optional<double> mean{};
    std::optional<Interval> interval{};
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
    /// `may_stop_early` says that the values decide how many of them there are. The interval is
    /// then wider, so that it still contains the true mean as often as it says.
    explicit Estimator(Distribution distribution, bool may_stop_early = false)
        : distribution_(distribution), may_stop_early_(may_stop_early) {}

    void add(const MeasuredValue& value);
    [[nodiscard]] Estimate estimate() const;

private:
    [[nodiscard]] double confidence() const;
    [[nodiscard]] std::optional<Interval> interval() const;
    [[nodiscard]] Interval interval_of_share() const;

    Distribution distribution_;
    bool may_stop_early_;
    SampleMean values_;
    bool knows_wholes_ = true;
    double reciprocals_ = 0;  ///< sum of 1 / whole
};

}  // namespace bezant::statistics
