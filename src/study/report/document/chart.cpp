// SPDX-License-Identifier: Apache-2.0
#include "study/report/document/chart.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/text_encoding.hpp"
#include "core/text/csv.hpp"
#include "study/report/document/chart_pen.hpp"
#include "study/report/document/chart_scale.hpp"
#include "study/report/document/markup.hpp"
#include "study/report/document/rounded.hpp"

namespace bezant::report {

namespace {

// Units of the picture, which is scaled to the width of the page.
constexpr double picture_width = 640;
constexpr double plot_right = 612;
constexpr double plot_height = 250;
constexpr double plot_inset = 14;     ///< between the y axis and the lowest x
constexpr double text_height = 17;    ///< from line to line
constexpr double letter_width = 7.2;  ///< about, in a wide font
constexpr double title_letter_width = 9.6;
constexpr double bold_line_width = picture_width * letter_width / title_letter_width;
constexpr double sample_width = 34;  ///< of a line in the legend

using TextLines = std::vector<std::string>;

double width_of_text(std::string_view text) {
    return letter_width * static_cast<double>(display_width(text));
}

/// Breaks a text at spaces into lines of at most this width, unless a word is wider.
TextLines lines_within(std::string_view text, double width) {
    TextLines lines;
    while (!text.empty()) {
        const std::string word{text.substr(0, text.find(' '))};
        text.remove_prefix(std::min(text.size(), word.size() + 1));
        if (lines.empty() || width_of_text(lines.back() + ' ' + word) > width) {
            lines.push_back(word);
        } else {
            lines.back() += ' ' + word;
        }
    }
    return lines;
}

double height_of_lines(const TextLines& lines) {
    return text_height * static_cast<double>(lines.size());
}

/// Writes lines below each other; `y` is the baseline of the first.
std::string svg_text(const TextLines& lines, std::string_view kind, double x, double y) {
    std::string svg;
    for (const std::string& line : lines) {
        svg += fmt::format(R"(<text class="{}" x="{:.1f}" y="{:.1f}">{}</text>)", kind, x, y,
                           escaped(line));
        y += text_height;
    }
    return svg;
}

ChartScale scale_of(const Chart& chart, const ChartAxis& axis, double ChartPoint::* value,
                    std::optional<statistics::Interval> ChartPoint::* interval) {
    std::vector<double> values;
    std::vector<double> ends;
    for (const ChartSeries& series : chart.series) {
        for (const ChartPoint& point : series.points) {
            values.push_back(point.*value);
            if (const auto& range = point.*interval; range && !chart.rows)
                ends.insert(ends.end(), {range->low, range->high});
        }
    }
    return scale_for(axis, std::move(values), ends);
}

std::string axis_label(const ChartAxis& axis, const ChartScale& scale) {
    return scale.is_logarithmic ? axis.label + ", log scale" : axis.label;
}

bool has_line(const ChartSeries& series) { return series.mark != ChartSeries::Mark::points; }

bool has_markers(const ChartSeries& series) {
    return series.mark == ChartSeries::Mark::points ||
           series.mark == ChartSeries::Mark::joined_points;
}

/// Draws a chart from the top down: title, warning, legend, plot, x axis.
class ChartPicture {
public:
    explicit ChartPicture(const Chart& chart)
        : chart_(chart),
          x_(scale_of(chart, chart.x, &ChartPoint::x, &ChartPoint::x_interval)),
          values_(scale_of(chart, chart.y, &ChartPoint::y, &ChartPoint::interval)),
          y_(chart.rows ? scale_for(*chart.rows, {}) : values_) {
        add_title();
        add_warning();
        chart.rows ? add_colour_scale() : add_legend();
        add_y_axis(chart.rows.value_or(chart.y));
        add_x_axis();
        for (const std::string& note : chart.notes) add_note(note);
        for (const ChartSeries& series : chart.series)
            chart.rows ? add_tiles(series) : add_series(series);
    }

    [[nodiscard]] const std::string& elements() const { return svg_; }
    [[nodiscard]] double height() const { return height_; }

private:
    [[nodiscard]] double x(double value) const {
        const double inset = chart_.rows ? 0 : plot_inset;
        return std::lerp(left_ + inset, plot_right - inset, x_.position(value));
    }
    [[nodiscard]] double y(double value) const {
        return bottom_ - y_.position(value) * plot_height;
    }

    void add_title() {
        const TextLines lines = lines_within(chart_.title, bold_line_width);
        svg_ += svg_text(lines, "title", 4, 20);
        height_ = 10 + height_of_lines(lines);
    }

    void add_warning() {
        const TextLines lines = lines_within(chart_.warning, bold_line_width);
        svg_ += svg_text(lines, "warning", 4, height_ + text_height - 2);
        height_ += height_of_lines(lines);
    }

    void add_note(std::string_view note) {
        const TextLines lines = lines_within(note, plot_right);
        svg_ += svg_text(lines, "name", 4, height_ + text_height - 5);
        height_ += height_of_lines(lines);
    }

    /// The theories of several series share one entry.
    void add_legend() {
        const TextLines title = lines_within(chart_.legend_title, plot_right);
        svg_ += svg_text(title, "name", 4, height_ + text_height + 2);
        if (!title.empty()) height_ += height_of_lines(title) + 2;
        const auto theories = std::ranges::count_if(chart_.series, &ChartSeries::is_theory);
        const bool shares_theory = theories > 0 && std::ssize(chart_.series) - theories > 1;
        for (const ChartSeries& series : chart_.series) {
            if (shares_theory && series.is_theory) continue;
            const auto [left, middle] =
                add_entry(series.label.empty() ? series.name : series.label);
            const ChartPen pen{series};
            if (has_line(series))
                svg_ += pen.line(fmt::format("M{:.1f} {:.1f}h{}", left, middle, sample_width));
            if (has_markers(series)) svg_ += pen.marker(left + sample_width / 2, middle);
        }
        if (!shares_theory) return;
        const auto [left, middle] = add_entry("Theory");
        svg_ += ChartPen::theory_sample(left, middle, sample_width);
    }

    /// Writes a name into the legend. Returns the point at which its sample begins.
    std::pair<double, double> add_entry(std::string_view text) {
        const TextLines name = lines_within(text, plot_right - sample_width - 10);
        const double width = sample_width + 6 + width_of_text(text);
        if (legend_left_ + width > picture_width) {
            legend_left_ = 4;
            height_ += text_height + 2;
        }
        const std::pair sample{legend_left_, height_ - 4};
        svg_ += svg_text(name, "name", legend_left_ + sample_width + 6, height_);
        if (name.size() > 1) height_ += height_of_lines(name) - text_height;
        legend_left_ += width + 16;
        return sample;
    }

    /// Draws the legend of a heat map.
    void add_colour_scale() {
        constexpr int shades = 40;
        constexpr double left = 40;
        constexpr double width = 520;
        add_note(axis_label(chart_.y, values_) + ":");
        for (int i = 0; i < shades; ++i) {
            svg_ += ChartPen::tile(left + width * i / shades, height_ + 2, width / shades, 12,
                                   (i + 0.5) / shades);
        }
        height_ += 14 + text_height;
        for (const auto& [value, text] : values_.ticks)
            svg_ += svg_text({text}, "middle", left + width * values_.position(value), height_ - 2);
    }

    void add_y_axis(const ChartAxis& axis) {
        bottom_ = height_ + 20 + plot_height;
        const TextLines label = lines_within(axis_label(axis, y_), plot_height + 30);
        svg_ += fmt::format(R"svg(<g transform="translate(16,{:.1f})rotate(-90)">{}</g>)svg",
                            bottom_ - plot_height / 2, svg_text(label, "middle", 0, 0));
        for (const auto& tick : y_.ticks) left_ = std::max(left_, width_of_text(tick.label));
        left_ += 24 + height_of_lines(label);
        for (const auto& [value, text] : y_.ticks) {
            if (!chart_.rows) {
                svg_ += fmt::format(R"(<path class="grid" d="M{:.1f} {:.1f}H{:.1f}"/>)", left_,
                                    y(value), plot_right);
            }
            svg_ +=
                fmt::format(R"(<path class="axis" d="M{:.1f} {:.1f}h4"/>)", left_ - 4, y(value));
            svg_ += svg_text({text}, "end", left_ - 8, y(value) + 4);
        }
    }

    void add_x_axis() {
        svg_ += fmt::format(R"(<path class="axis" d="M{:.1f} {:.1f}V{:.1f}H{:.1f}"/>)", left_,
                            bottom_ - plot_height, bottom_, plot_right);
        const double room = (plot_right - left_) / static_cast<double>(x_.ticks.size());
        const bool is_crowded = std::ranges::any_of(x_.ticks, [&](const ChartScale::Tick& tick) {
            return std::ranges::any_of(lines_within(tick.label, room), [&](const auto& line) {
                return width_of_text(line) > room;
            });
        });
        bool is_lowered = false;  // labels that would touch are in two rows
        for (const auto& [value, text] : x_.ticks) {
            const TextLines lines = lines_within(text, is_crowded ? picture_width : room);
            const double top = bottom_ + 19 + (is_lowered ? text_height : 0);
            svg_ += fmt::format(R"(<path class="axis" d="M{:.1f} {:.1f}v{}"/>)", x(value), bottom_,
                                is_lowered ? 4 + text_height : 4);
            svg_ += svg_text(lines, "middle", x(value), top);
            height_ = std::max(height_, top + height_of_lines(lines));
            is_lowered = is_crowded && !is_lowered;
        }
        const TextLines label = lines_within(axis_label(chart_.x, x_), plot_right - left_);
        svg_ += svg_text(label, "middle", (left_ + plot_right) / 2, height_ + 5);
        height_ += height_of_lines(label);
    }

    [[nodiscard]] std::string path_of(const ChartSeries& series) const {
        std::string path;
        for (const ChartPoint& point : series.points) {
            const double across = x(point.x);
            if (path.empty() || point.follows_gap) {
                path += fmt::format("M{:.1f} {:.1f}", across, y(point.y));
            } else if (series.mark == ChartSeries::Mark::steps) {
                path += fmt::format("H{:.1f}V{:.1f}", across, y(point.y));
            } else {
                path += fmt::format("L{:.1f} {:.1f}", across, y(point.y));
            }
        }
        return path;
    }

    void add_series(const ChartSeries& series) {
        const ChartPen pen{series};
        if (has_line(series)) svg_ += pen.line(path_of(series));
        if (!has_markers(series)) return;
        for (const ChartPoint& point : series.points) {
            const double across = x(point.x);
            if (point.interval)
                svg_ += pen.bar(across, y(point.interval->low), y(point.interval->high));
            if (const auto& range = point.x_interval)
                svg_ += pen.level_bar(y(point.y), x(range->low), x(range->high));
            svg_ += pen.marker(across, y(point.y));
            if (point.is_ringed)
                svg_ += fmt::format(R"(<circle class="mark" cx="{:.1f}" cy="{:.1f}" r="9"/>)",
                                    across, y(point.y));
            if (point.is_lower_bound)
                svg_ += fmt::format(R"(<path class="mark" d="M{:.1f} {:.1f}v-16m-4 5l4-5l4 5"/>)",
                                    across + 13, y(point.y));
        }
    }

    /// Draws a row of a heat map. A tile shows its value if that fits, and at least its marks.
    void add_tiles(const ChartSeries& series) {
        const auto row = static_cast<double>(series.look);
        const double width = x(0.5) - x(-0.5);
        const double height = y(-0.5) - y(0.5);
        const double factor = chart_.y.is_share ? 100 : 1;
        for (const ChartPoint& point : series.points) {
            const double depth = values_.position(point.y);
            svg_ += ChartPen::tile(x(point.x - 0.5), y(row + 0.5), width, height, depth);
            const auto interval = point.interval.transform([&](const statistics::Interval& range) {
                return statistics::Interval{factor * range.low, factor * range.high};
            });
            const std::string bound = point.is_lower_bound ? ">" : "";
            const std::string deviation = point.is_ringed ? "!" : "";
            const std::string text =
                fmt::format("{}{}{}{}", bound, rounded_text(factor * point.y, interval),
                            chart_.y.is_share ? " %" : "", deviation);
            const bool fits = width_of_text(text) < width && text_height <= height;
            if (!fits && bound.empty() && deviation.empty()) continue;
            svg_ += svg_text({fits ? text : bound + deviation},
                             depth > 0.55 ? "middle light" : "middle", x(point.x), y(row) + 4);
        }
    }

    const Chart& chart_;
    ChartScale x_;
    ChartScale values_;  ///< of the points' y, which a heat map shows as colours
    ChartScale y_;
    std::string svg_;
    double height_ = 0;                   ///< of what is drawn so far
    double legend_left_ = picture_width;  ///< where the next entry of the legend may begin
    double left_ = 0;                     ///< of the plot
    double bottom_ = 0;                   ///< of the plot
};

std::string description_of(const Chart& chart) {
    std::string text = chart.warning.empty() ? chart.caption : chart.warning + ". " + chart.caption;
    for (const std::string& note : chart.notes) text += ' ' + note;
    return text;
}

}  // namespace

std::string svg_element(const Chart& chart) {
    const ChartPicture picture{chart};
    return fmt::format(
        R"(<svg class="chart" viewBox="0 0 {} {}" role="img" aria-label="{}">{}</svg>)",
        picture_width, picture.height(), escaped(chart.title + ". " + description_of(chart)),
        picture.elements());
}

std::string svg_file(const Chart& chart) {
    const ChartPicture picture{chart};
    return fmt::format(
        R"(<svg xmlns="http://www.w3.org/2000/svg" class="chart" width="{0}" height="{1}" viewBox="0 0 {0} {1}">)"
        "<title>{2}</title><desc>{3}</desc><style>{4}</style>"
        R"(<rect class="paper" width="{0}" height="{1}"/>{5}</svg>)"
        "\n",
        picture_width, picture.height(), escaped(chart.title), escaped(description_of(chart)),
        chart_style(), picture.elements());
}

std::string_view chart_style() {
    // Colour-blind people can tell these colours apart.
    return ".chart text{font-size:13px;font-family:system-ui,'DejaVu Sans',sans-serif;fill:#1b2733}"
           ".chart .title{font-size:15px;font-weight:600}"
           ".chart .warning{font-weight:600;fill:#b3261e}"
           ".chart .mark{fill:none;stroke:#b3261e;stroke-width:1.5}"
           ".chart .end{text-anchor:end}"
           ".chart .middle{text-anchor:middle}"
           ".chart .light{fill:#fff}"
           ".chart .tile{shape-rendering:crispEdges}"
           ".chart .paper{fill:#fff}"
           ".chart .grid{stroke:#e3e8ec}"
           ".chart .axis{fill:none;stroke:#55626f}"
           ".chart .line{fill:none;stroke:currentColor;stroke-width:1.7;stroke-linejoin:round}"
           ".chart .thin{stroke-width:1.1}"
           ".chart .dot{fill:currentColor}"
           ".chart .first{color:#0068a8}.chart .second{color:#b35900}"
           ".chart .third{color:#00795c}.chart .fourth{color:#8f4a8b}";
}

std::string chart_csv(const Chart& chart) {
    const bool has_x_intervals = std::ranges::any_of(chart.series, [](const ChartSeries& series) {
        return std::ranges::any_of(series.points,
                                   [](const auto& point) { return point.x_interval.has_value(); });
    });
    std::vector<std::string> fields{"series", "x", "y", "low", "high"};
    if (has_x_intervals) fields.insert(fields.end(), {"x_low", "x_high"});
    std::string csv = csv_line(fields);
    const auto add = [&](const std::optional<statistics::Interval>& range) {
        fields.push_back(range ? fmt::to_string(range->low) : "");
        fields.push_back(range ? fmt::to_string(range->high) : "");
    };
    const auto& categories = chart.x.categories;
    for (const ChartSeries& series : chart.series) {
        for (const ChartPoint& point : series.points) {
            fields = {series.name,
                      categories.empty() ? fmt::to_string(point.x)
                                         : categories.at(static_cast<std::size_t>(point.x)),
                      fmt::to_string(point.y)};
            add(point.interval);
            if (has_x_intervals) add(point.x_interval);
            csv += csv_line(fields);
        }
    }
    return csv;
}

}  // namespace bezant::report
