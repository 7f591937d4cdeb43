// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/result_charts.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <optional>

#include "core/base/suggestion.hpp"
#include "study/sweep/results/cell_layout.hpp"

namespace bezant::sweep {

namespace {

using report::ChartSeries;

/// Draws the measures of one sweep with one layout.
class SweepCharts {
public:
    SweepCharts(const Plan& plan, const Figure& figure, CellLayout layout, const Results& results)
        : log_(figure.log), layout_(std::move(layout)), results_(results) {
        if (names_measure(plan, figure.x)) x_measure_ = index_of(figure.x);
    }

    [[nodiscard]] std::size_t index_of(const std::string& measure) const {
        const auto& all = results_.measures;
        return static_cast<std::size_t>(std::ranges::find(all, measure, &KnownMeasure::name) -
                                        all.begin());
    }

    [[nodiscard]] report::Chart chart(std::size_t measure) const {
        const std::string& name = results_.measures.at(measure).name;
        report::Chart chart{.name = name,
                            .title = words_of_measure(name).text,
                            .caption = caption_of(name),
                            .x = x_measure_ ? axis_of(*x_measure_) : layout_.axis,
                            .y = axis_of(measure),
                            .series = {},
                            .legend_title = layout_.legend_title};
        if (!log_.empty()) {
            chart.x.is_logarithmic = log_.contains('x');
            chart.y.is_logarithmic = log_.contains(layout_.is_heat_map ? 'z' : 'y');
        }
        if (layout_.is_heat_map) {
            const std::string& title = layout_.legend_title;
            chart.rows = {.label = title.substr(0, title.size() - 1), .categories = layout_.labels};
        }
        add_notes(chart, measure);
        for (std::size_t series = 0; series < layout_.series.size(); ++series) {
            for (ChartSeries& drawn : series_of(series, measure)) {
                if (!drawn.points.empty()) chart.series.push_back(std::move(drawn));
            }
        }
        return chart;
    }

private:
    [[nodiscard]] report::ChartAxis axis_of(std::size_t measure) const {
        const Words words = words_of_measure(results_.measures.at(measure).name);
        return {.label = words.is_share() ? words.text : words.with_unit(),
                .is_share = words.is_share()};
    }

    [[nodiscard]] std::string caption_of(const std::string& measure) const {
        std::string caption = fmt::format(
            "Means of {}{} over the runs of each cell{}{}{}.", measure,
            x_measure_ ? " against those of " + results_.measures.at(*x_measure_).name : "",
            layout_.is_heat_map ? "" : ", with 95 % intervals", layout_.keys.empty() ? "" : ", by ",
            layout_.keys);
        if (std::ranges::any_of(layout_.places, [](const auto& place) { return !place; }))
            caption += " Cells in which that is no number are not drawn.";
        return caption;
    }

    void add_notes(report::Chart& chart, std::size_t measure) const {
        const bool has_tiles = layout_.is_heat_map;
        if (!layout_.unseen_keys.empty()) {
            chart.notes.push_back(fmt::format("The {} also differ in {}.",
                                              has_tiles ? "cells" : "series",
                                              fmt::join(layout_.unseen_keys, ", ")));
        }
        if (const std::string line = deviations_line(results_.remarks); !line.empty())
            chart.notes.push_back(fmt::format("{}. {} marks their cells.", line,
                                              has_tiles ? "The sign !" : "A ring"));
        const Population& population = results_.populations[measure];
        if (population.sum().more_than > 0) {
            chart.notes.push_back(
                fmt::format("{} marks a lower bound.", has_tiles ? "The sign >" : "An arrow"));
        }
        if (x_measure_ && results_.populations.at(*x_measure_).sum().more_than > 0)
            chart.notes.emplace_back("Some values of x are only lower bounds.");
        if (population.is_partial())
            chart.notes.push_back(population_note(population, chart.name));
        else if (!population.cells.empty())
            chart.caption += ' ' + population_note(population, chart.name);
    }

    /// Returns the results and the theory of one series, either of which may have no points.
    [[nodiscard]] std::array<ChartSeries, 2> series_of(std::size_t series,
                                                       std::size_t measure) const {
        using Mark = ChartSeries::Mark;
        const std::string& name = layout_.series[series];
        const bool is_joined = (layout_.is_curve || x_measure_) && !results_.has_theory(measure);
        ChartSeries measured{.name = name.empty() ? "Simulated" : name,
                             .mark = is_joined ? Mark::joined_points : Mark::points,
                             .look = series,
                             .points = {},
                             .label = layout_.labels[series]};
        ChartSeries theory{
            .name = name.empty() ? "Theory" : name + " (theory)",
            .mark = layout_.axis.categories.empty() ? Mark::joined_points : Mark::points,
            .look = series,
            .is_theory = true,
            .points = {},
            .label = "Theory"};
        bool follows_gap = false;  // a line would claim a value for a cell that has no theory
        for (const auto& [place, cell] : cells_of(series)) {
            const Estimate x =
                x_measure_ ? results_.estimates.at(*x_measure_)[cell] : Estimate{.mean = place};
            if (!x.mean) continue;
            if (const Estimate& estimate = results_.estimates[measure][cell]; estimate.mean) {
                measured.points.push_back(
                    {.x = *x.mean,
                     .y = *estimate.mean,
                     .interval = estimate.interval,
                     .is_ringed = !results_.remarks[cell].deviations.empty(),
                     .is_lower_bound = results_.populations[measure].is_bound(cell),
                     .x_interval = x.interval});
            }
            const auto& expected = results_.theory[measure][cell];
            if (expected && !layout_.is_heat_map)
                theory.points.push_back({.x = *x.mean, .y = *expected, .follows_gap = follows_gap});
            follows_gap = !expected;
        }
        return {std::move(measured), std::move(theory)};
    }

    /// Returns the cells of a series by their places.
    [[nodiscard]] std::multimap<double, std::size_t> cells_of(std::size_t series) const {
        std::multimap<double, std::size_t> cells;
        for (std::size_t cell = 0; cell < layout_.places.size(); ++cell) {
            if (const auto& place = layout_.places[cell]; place && place->series == series)
                cells.emplace(place->x, cell);
        }
        return cells;
    }

    std::string log_;
    CellLayout layout_;
    const Results& results_;
    std::optional<std::size_t> x_measure_;
};

Result<SweepCharts> charts_with(const Plan& plan, const Figure& figure, const Results& results) {
    auto layout = layout_of(plan, figure);
    if (!layout) return unexpected(layout.error());
    return SweepCharts{plan, figure, *std::move(layout), results};
}

/// A measure is not drawn against itself, but over a key.
Figure over_key(Figure figure) {
    figure.x.clear();
    return figure;
}

Result<void> check_scale(const report::Chart& chart, const report::ChartAxis& axis,
                         double report::ChartPoint::* value) {
    if (axis.is_logarithmic != true) return {};
    const auto has_zero = [&](const ChartSeries& series) {
        return std::ranges::any_of(series.points, [&](const auto& at) { return at.*value <= 0; });
    };
    if (axis.categories.empty() && std::ranges::none_of(chart.series, has_zero)) return {};
    return unexpected(
        input_error(fmt::format("the axis '{}' cannot be logarithmic: it has {}", axis.label,
                                axis.categories.empty() ? "a value of 0 or less" : "equal steps"),
                    "leave its letter out of --log"));
}

/// Refuses a name that is no key of the plan and, where that would do, no measure either.
Result<void> check_name(const Plan& plan, std::string_view part, const std::string& name) {
    const bool may_be_key = part != "z";
    const bool may_be_measure = part != "series";
    const report::MeasureName measure = report::look_up_measure(name);
    if (name.empty() || (may_be_key && !names_measure(plan, name)) ||
        (may_be_measure && (measure.can_be || name.starts_with("own."))))
        return {};
    std::vector<std::string_view> names;
    if (may_be_key) names.assign(plan.keys.begin(), plan.keys.end());
    std::string advice = fmt::format(
        "write {}{}{}{}", may_be_measure ? "a measure of docs/measures.md" : "",
        may_be_measure && !names.empty() ? ", or " : "",
        names.empty() && may_be_measure ? "" : "one of the varied keys: ", fmt::join(names, ", "));
    if (may_be_measure && !measure.suggestion.empty()) names.emplace_back(measure.suggestion);
    if (const auto similar = nearest(name, names))
        advice = fmt::format("did you mean {}?", *similar);
    return unexpected(input_error(
        fmt::format("the figure's {} is '{}', which is no {}{}{}", part, name,
                    may_be_measure ? "measure" : "", may_be_key && may_be_measure ? " and no " : "",
                    may_be_key ? "key that the sweep varies" : ""),
        advice));
}

}  // namespace

std::string drawn_measure(const Plan& plan, const Figure& figure) {
    return names_measure(plan, figure.y) ? figure.y : figure.z;
}

Result<void> check_figure(const Plan& plan, const Figure& figure) {
    for (const auto& [part, member] : figure_parts) {
        if (member == &Figure::log) continue;
        if (auto good = check_name(plan, part, figure.*member); !good) return good;
    }
    const auto wrong = [](std::string what, std::string advice) {
        return unexpected(input_error(std::move(what), std::move(advice)));
    };
    const bool is_heat_map = !figure.y.empty() && !names_measure(plan, figure.y);
    if (figure.log != "none" &&
        figure.log.find_first_not_of(is_heat_map ? "z" : "xy, ") != std::string::npos) {
        return wrong(fmt::format("the figure's log is '{}'", figure.log),
                     is_heat_map ? "in a heat map, write z or none" : "write x, y, xy or none");
    }
    if (!figure.x.empty() && (figure.x == figure.y || figure.x == figure.series))
        return wrong(fmt::format("the figure has {} twice", figure.x), "choose another x");
    if (is_heat_map && (names_measure(plan, figure.x) || !figure.series.empty())) {
        return wrong(fmt::format("the key {} as y makes a heat map, whose x is a key, and which "
                                 "has no series",
                                 figure.y),
                     "change these, or name a measure as y");
    }
    if (!is_heat_map && !figure.z.empty())
        return wrong("only a heat map has a z", "name a varied key as y");
    return {};
}

Result<report::Chart> chart_of(const Plan& plan, const Results& results,
                               const std::string& measure) {
    const bool is_x = measure == plan.figure.x && names_measure(plan, measure);
    const auto charts = charts_with(plan, is_x ? over_key(plan.figure) : plan.figure, results);
    if (!charts) return unexpected(charts.error());
    report::Chart chart = charts->chart(charts->index_of(measure));
    if (chart.series.empty()) {
        return unexpected(input_error(fmt::format("no cell has a point for {}", measure),
                                      "'bezant simulate --json' prints the measures of a run"));
    }
    auto good = check_scale(chart, chart.x, &report::ChartPoint::x);
    if (good) good = check_scale(chart, chart.y, &report::ChartPoint::y);
    if (!good) return unexpected(good.error());
    return chart;
}

std::vector<report::Chart> charts_of(const Plan& plan, const Results& results) {
    const auto usual = charts_with(plan, plan.figure, results);
    const auto of_x = charts_with(plan, over_key(plan.figure), results);
    std::vector<report::Chart> charts;
    for (std::size_t measure = 0; measure < results.measures.size(); ++measure) {
        const std::string& name = results.measures[measure].name;
        const auto& chosen = name == plan.figure.x && names_measure(plan, name) ? of_x : usual;
        if (!chosen) continue;
        report::Chart chart = chosen->chart(measure);
        if (!chart.series.empty()) charts.push_back(std::move(chart));
    }
    return charts;
}

}  // namespace bezant::sweep
