// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "study/statistics/interval.hpp"

namespace bezant::report {

/// How many series of a chart can be told apart.
inline constexpr std::size_t chart_looks = 8;
/// How many categories of an axis can have a label.
inline constexpr std::size_t chart_categories = 12;

/// A point of a chart, with the interval in which its true value is taken to lie, if one is known.
struct ChartPoint {
    double x = 0;
    double y = 0;
    std::optional<statistics::Interval> interval{};
    bool is_ringed = false;       ///< some of its runs were not as asked
    bool is_lower_bound = false;  ///< drawn with an arrow that points up
    bool follows_gap = false;     ///< no line leads to it
    std::optional<statistics::Interval> x_interval{};
};

/// Points that belong together, in order of x.
struct ChartSeries {
    enum class Mark : std::uint8_t { line, steps, points, joined_points };

    std::string name;
    Mark mark = Mark::line;
    /// The number of its colour, dashes and marker. Results and their theory have the same.
    std::size_t look = 0;
    bool is_theory = false;  ///< drawn with a broken line and hollow markers
    std::vector<ChartPoint> points;
    std::string label{};  ///< replaces the name in the legend, unless it is empty
};

struct ChartAxis {
    std::string label;      ///< in words, with the unit
    bool is_share = false;  ///< values from 0 to 1 are shown as 0 % to 100 %
    /// Names for the values 0, 1, 2 …, if the x axis has no numbers.
    std::vector<std::string> categories{};
    /// Unless it is set, the values decide. A scale with a value of 0 or less is always linear.
    std::optional<bool> is_logarithmic{};
};

/// A figure of a report. It names its file, so the name has only letters, digits, dots and dashes.
struct Chart {
    std::string name;
    std::string title;
    std::string caption;  ///< what to see in it, in one or two sentences
    ChartAxis x;
    ChartAxis y;
    std::vector<ChartSeries> series;
    /// One short line that is drawn in the picture, if its runs were not as asked. May be empty.
    std::string warning{};
    std::string legend_title{};  ///< what the labels of the series are values of; may be empty
    std::vector<std::string>
        notes{};  ///< drawn below the plot: what marks mean, and what is left out
    /// If set, the chart is a heat map. `x` must have categories then. The look of a series is its
    /// row, which is one of these categories, and y is shown as a colour.
    std::optional<ChartAxis> rows{};
};

/// The chart as an element of an HTML page that has `chart_style` among its styles.
[[nodiscard]] std::string svg_element(const Chart& chart);

/// The chart as an SVG file.
[[nodiscard]] std::string svg_file(const Chart& chart);

/// CSS for what `svg_element` draws, for light paper.
[[nodiscard]] std::string_view chart_style();

/// The points as a table (RFC 4180), with the columns series, x, y, low and high; then x_low and
/// x_high, if any x has an interval.
[[nodiscard]] std::string chart_csv(const Chart& chart);

}  // namespace bezant::report
