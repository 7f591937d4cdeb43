// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/world.hpp"
#include "study/statistics/estimator.hpp"
#include "study/statistics/sample_mean.hpp"
#include "web/messages/run.hpp"

namespace bezant::web {

/// A number that one run gave.
struct RunMeasure {
    std::string name;     ///< for the page
    std::string meaning;  ///< for people
    page::Unit unit;
    double value = 0;
    std::optional<double> theory{};
    statistics::Distribution distribution = statistics::Distribution::number;
    /// Of a share: the number of cases of which it is a share, if it is known.
    std::optional<double> whole{};
};
using RunMeasures = std::vector<RunMeasure>;

/// Measures a run that is over.
[[nodiscard]] RunMeasures measures_of(const sim::World& world, const sim::Summary& summary);

/// The means of measures over many runs and their controls.
class SweepMeasures {
public:
    /// `control` is null for a run without an attack.
    void add(const RunMeasures& run, const RunMeasures* control);

    /// The means, with the 95 % confidence intervals that `bezant sweep` gives.
    [[nodiscard]] std::vector<page::Measure> estimates(bool with_theory) const;

private:
    struct Row {
        RunMeasure first;
        statistics::Estimator shown;
        statistics::Estimator control;
        statistics::SampleMean theory{};
    };

    [[nodiscard]] Row& row_of(const RunMeasure& measure);

    std::vector<Row> rows_;
};

}  // namespace bezant::web
