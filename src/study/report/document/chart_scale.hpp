// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "study/report/document/chart.hpp"

namespace bezant::report {

/// The range of an axis and its labelled marks.
struct ChartScale {
    struct Tick {
        double value = 0;
        std::string label;
    };

    double from = 0;
    double to = 1;
    bool is_logarithmic = false;
    std::vector<Tick> ticks{};

    /// Returns where a value is, from 0 to 1. A value beyond an end is at that end.
    [[nodiscard]] double position(double value) const;
};

/// Returns a scale between round numbers for the `values` of points and the `ends` of their
/// intervals. Unless the axis says otherwise, it is logarithmic if all values are positive, the
/// largest is at least 20 times the smallest, and half of them would be in the lowest quarter of a
/// linear scale. A linear scale includes 0.
[[nodiscard]] ChartScale scale_for(const ChartAxis& axis, std::vector<double> values,
                                   const std::vector<double>& ends = {});

}  // namespace bezant::report
