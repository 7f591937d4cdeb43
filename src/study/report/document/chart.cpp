// SPDX-License-Identifier: Apache-2.0
#include "study/report/document/chart.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "core/text/csv.hpp"
#include "study/report/document/markup.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

namespace {

// Units of the picture, which is scaled to the width of the page.
constexpr double picture_width = 640;
constexpr double picture_height = 352;
constexpr double plot_left = 58;
constexpr double plot_right = 622;
constexpr double plot_top = 84;
constexpr double plot_bottom = 300;
constexpr double letter_width = 6.8;  ///< of the legend's text, about
constexpr double sample_width = 24;   ///< of a line in the legend

/// An axis from one round number to another, with round numbers between them.
struct Ruler {
    double from = 0;
    double to = 1;
    double step = 1;

    [[nodiscard]] int count() const { return static_cast<int>(std::lround((to - from) / step)); }
    [[nodiscard]] double mark(int number) const { return from + number * step; }
};

/// A ruler with about so many steps of 1, 2 or 5 times a power of ten.
Ruler ruler_for(double from, double to, int steps) {
    if (!(to > from)) to = from + 1;
    const double least = (to - from) / steps;
    const double power = std::pow(10.0, std::floor(std::log10(least)));
    const double factor = least / power;
    const double step = power * (factor <= 1 ? 1 : factor <= 2 ? 2 : factor <= 5 ? 5 : 10);
    return {std::floor(from / step) * step, std::ceil(to / step) * step, step};
}

std::string number_text(double value, double step, const ChartAxis& axis) {
    if (axis.is_share) return fmt::format("{:g} %", std::round(value * 1e6) / 1e4);
    if (step >= 1 && value >= 0) return grouped(static_cast<std::uint64_t>(std::lround(value)));
    const int decimals = step >= 1 ? 0 : static_cast<int>(std::ceil(-std::log10(step) - 1e-9));
    return fmt::format("{:.{}f}", value, decimals);
}

/// Where values are in the picture.
class Plot {
public:
    explicit Plot(const Chart& chart) {
        double x_low = 0;
        double x_high = 0;
        double y_low = 0;
        double y_high = 0;
        for (const ChartSeries& series : chart.series) {
            for (const ChartPoint& point : series.points) {
                x_low = std::min(x_low, point.x);
                x_high = std::max(x_high, point.x);
                y_low = std::min({y_low, point.y, point.interval ? point.interval->low : point.y});
                y_high =
                    std::max({y_high, point.y, point.interval ? point.interval->high : point.y});
            }
        }
        x_ = ruler_for(x_low, x_high, 6);
        y_ = ruler_for(y_low, y_high, 5);
    }

    [[nodiscard]] const Ruler& x_ruler() const { return x_; }
    [[nodiscard]] const Ruler& y_ruler() const { return y_; }
    [[nodiscard]] double x(double value) const {
        return plot_left + (value - x_.from) / (x_.to - x_.from) * (plot_right - plot_left);
    }
    [[nodiscard]] double y(double value) const {
        return plot_bottom - (value - y_.from) / (y_.to - y_.from) * (plot_bottom - plot_top);
    }

private:
    Ruler x_;
    Ruler y_;
};

std::string grid(const Plot& plot, const Chart& chart) {
    std::string svg;
    for (int i = 0; i <= plot.y_ruler().count(); ++i) {
        const double value = plot.y_ruler().mark(i);
        svg += fmt::format(R"(<path class="grid" d="M{:.1f} {:.1f}H{:.1f}"/>)", plot_left,
                           plot.y(value), plot_right);
        svg += fmt::format(R"(<text class="end" x="{:.1f}" y="{:.1f}">{}</text>)", plot_left - 8,
                           plot.y(value) + 4, number_text(value, plot.y_ruler().step, chart.y));
    }
    for (int i = 0; i <= plot.x_ruler().count(); ++i) {
        const double value = plot.x_ruler().mark(i);
        svg += fmt::format(R"(<text class="middle" x="{:.1f}" y="{:.1f}">{}</text>)", plot.x(value),
                           plot_bottom + 20, number_text(value, plot.x_ruler().step, chart.x));
    }
    return svg;
}

std::string path_of(const Plot& plot, const ChartSeries& series) {
    std::string path;
    for (const ChartPoint& point : series.points) {
        const double x = plot.x(point.x);
        const double y = plot.y(point.y);
        if (path.empty()) {
            path = fmt::format("M{:.1f} {:.1f}", x, y);
        } else if (series.mark == ChartSeries::Mark::steps) {
            path += fmt::format("H{:.1f}V{:.1f}", x, y);
        } else {
            path += fmt::format("L{:.1f} {:.1f}", x, y);
        }
    }
    return path;
}

std::string drawn(const Plot& plot, const ChartSeries& series, std::string_view colour) {
    if (series.mark != ChartSeries::Mark::points)
        return fmt::format(R"(<path class="line {}" d="{}"/>)", colour, path_of(plot, series));
    std::string svg;
    for (const ChartPoint& point : series.points) {
        if (point.interval)
            svg += fmt::format(R"(<path class="line thin {}" d="M{:.1f} {:.1f}V{:.1f}"/>)", colour,
                               plot.x(point.x), plot.y(point.interval->low),
                               plot.y(point.interval->high));
        svg += fmt::format(R"(<circle class="dot {}" cx="{:.1f}" cy="{:.1f}" r="3.5"/>)", colour,
                           plot.x(point.x), plot.y(point.y));
    }
    return svg;
}

/// The class of a series: measured ones have colours that colour-blind people can tell apart.
std::string_view colour_of(const ChartSeries& series, std::size_t measured_before) {
    constexpr std::array<std::string_view, 4> colours{"first", "second", "third", "fourth"};
    return series.is_theory ? "theory" : colours[measured_before % colours.size()];
}

std::string legend_entry(const ChartSeries& series, std::string_view colour, double x) {
    const std::string sample =
        series.mark == ChartSeries::Mark::points
            ? fmt::format(R"(<circle class="dot {}" cx="{:.1f}" cy="62" r="3.5"/>)", colour,
                          x + sample_width / 2)
            : fmt::format(R"(<path class="line {}" d="M{:.1f} 62h{}"/>)", colour, x, sample_width);
    return sample + fmt::format(R"(<text x="{:.1f}" y="66">{}</text>)", x + sample_width + 6,
                                escaped(series.name));
}

std::string content(const Chart& chart) {
    const Plot plot{chart};
    std::string svg =
        fmt::format(R"(<text class="title" x="{}" y="18">{}</text>)", 0, escaped(chart.title));
    svg += fmt::format(R"(<text class="soft" x="0" y="42">{}</text>)", escaped(chart.y.label));
    svg += fmt::format(R"(<text class="soft end" x="{}" y="{}">{}</text>)", plot_right,
                       plot_bottom + 42, escaped(chart.x.label));
    svg += grid(plot, chart);
    std::size_t measured = 0;
    double legend_x = plot_left;
    for (const ChartSeries& series : chart.series) {
        const std::string_view colour = colour_of(series, measured);
        if (!series.is_theory) ++measured;
        svg += drawn(plot, series, colour);
        svg += legend_entry(series, colour, legend_x);
        legend_x += sample_width + 24 + letter_width * static_cast<double>(series.name.size());
    }
    return svg;
}

}  // namespace

std::string svg_element(const Chart& chart) {
    return fmt::format(
        R"(<svg class="chart" viewBox="0 0 {} {}" role="img" aria-label="{}">{}</svg>)",
        picture_width, picture_height, escaped(chart.title + ". " + chart.caption), content(chart));
}

std::string svg_file(const Chart& chart) {
    return fmt::format(
        R"(<svg xmlns="http://www.w3.org/2000/svg" class="chart" width="{0}" height="{1}" viewBox="0 0 {0} {1}">)"
        "<title>{2}</title><desc>{3}</desc><style>{4}</style>"
        R"(<rect class="paper" width="{0}" height="{1}"/>{5}</svg>)"
        "\n",
        picture_width, picture_height, escaped(chart.title), escaped(chart.caption), chart_style(),
        content(chart));
}

std::string_view chart_style() {
    return ".chart text{font:13px system-ui,'DejaVu Sans',sans-serif;fill:#1b2733}"
           ".chart .title{font-size:16px;font-weight:600}"
           ".chart .soft{fill:#55626f}"
           ".chart .end{text-anchor:end}"
           ".chart .middle{text-anchor:middle}"
           ".chart .paper{fill:#fff}"
           ".chart .grid{stroke:#d9dfe5}"
           ".chart .line{fill:none;stroke-width:2.2;stroke-linejoin:round}"
           ".chart .thin{stroke-width:1.2}"
           ".chart .line.first{stroke:#0068a8}.chart .dot.first{fill:#0068a8}"
           ".chart .line.second{stroke:#b35900}.chart .dot.second{fill:#b35900}"
           ".chart .line.third{stroke:#00795c}.chart .dot.third{fill:#00795c}"
           ".chart .line.fourth{stroke:#8f4a8b}.chart .dot.fourth{fill:#8f4a8b}"
           ".chart .line.theory{stroke:#55626f;stroke-dasharray:7 4}.chart "
           ".dot.theory{fill:#55626f}";
}

std::string chart_csv(const Chart& chart) {
    std::string csv = csv_line_of("series", "x", "y", "low", "high");
    for (const ChartSeries& series : chart.series) {
        for (const ChartPoint& point : series.points) {
            const auto& range = point.interval;
            csv += range ? csv_line_of(series.name, point.x, point.y, range->low, range->high)
                         : csv_line_of(series.name, point.x, point.y, "", "");
        }
    }
    return csv;
}

}  // namespace bezant::report
