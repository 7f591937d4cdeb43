// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace bezant::report {

/// A point of a chart, with the interval in which its true value is taken to lie, if one is known.
struct ChartPoint {
    double x = 0;
    double y = 0;
    struct Interval {
        double low = 0;
        double high = 0;
    };
    std::optional<Interval> interval{};
};

/// Points that belong together, in order of x.
struct ChartSeries {
    enum class Mark : std::uint8_t { line, steps, points };

    std::string name;
    Mark mark = Mark::line;
    bool is_theory = false;  ///< drawn dashed, in grey
    std::vector<ChartPoint> points;
};

struct ChartAxis {
    std::string label;
    bool is_share = false;  ///< values from 0 to 1 are shown as 0 % to 100 %
};

/// A figure of a report. It names its file, so the name has only letters, digits, dots and dashes.
struct Chart {
    std::string name;
    std::string title;
    std::string caption;  ///< what to see in it, in one or two sentences
    ChartAxis x;
    ChartAxis y;
    std::vector<ChartSeries> series;
};

/// The chart as an element of an HTML page that has `chart_style` among its styles.
[[nodiscard]] std::string svg_element(const Chart& chart);

/// The chart as an SVG file.
[[nodiscard]] std::string svg_file(const Chart& chart);

/// CSS for what `svg_element` draws, for light paper.
[[nodiscard]] std::string_view chart_style();

/// The points as a table, with the columns series, x, y, low and high.
[[nodiscard]] std::string chart_csv(const Chart& chart);

}  // namespace bezant::report
