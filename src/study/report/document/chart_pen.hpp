// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "study/report/document/chart.hpp"

namespace bezant::report {

/// Draws the parts of one series as SVG elements. The first `chart_looks` looks differ in dashes
/// and marker, so they need no colour. All theory has the same broken line, and hollow markers.
class ChartPen {
public:
    explicit ChartPen(const ChartSeries& series)
        : look_(series.look % chart_looks), is_theory_(series.is_theory) {}

    /// `path` is the attribute `d` of an SVG path.
    [[nodiscard]] std::string line(std::string_view path) const;
    [[nodiscard]] std::string marker(double x, double y) const;
    /// A vertical bar with a cap at each end.
    [[nodiscard]] std::string bar(double x, double bottom, double top) const;
    /// The same, but horizontal.
    [[nodiscard]] std::string level_bar(double y, double left, double right) const;
    /// A rectangle of a heat map. Its colour goes from light to dark as `depth` goes from 0 to 1.
    [[nodiscard]] static std::string tile(double left, double top, double width, double height,
                                          double depth);
    /// What stands in a legend for the theory of all series: a line from `x` on, with a marker.
    [[nodiscard]] static std::string theory_sample(double x, double y, double width);

private:
    std::size_t look_;
    bool is_theory_;
};

}  // namespace bezant::report
