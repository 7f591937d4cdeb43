// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/result_document.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

#include "core/base/hex.hpp"
#include "study/report/document/page.hpp"
#include "study/report/text_style.hpp"

namespace bezant::sweep {

namespace {

constexpr std::size_t lines_max = 8;  ///< more in one chart cannot be told apart

std::optional<double> number_of(const KeyValue& value) {
    if (const auto* whole = std::get_if<std::int64_t>(&value.stored))
        return static_cast<double>(*whole);
    if (const auto* number = std::get_if<double>(&value.stored)) return *number;
    return std::nullopt;
}

/// The first key whose values are numbers, and not all the same.
std::optional<std::size_t> axis_of(const Plan& plan) {
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        const auto is_number = [&](const auto& cell) { return number_of(cell[key]).has_value(); };
        const auto is_first = [&](const auto& cell) {
            return cell[key] == plan.cells.front()[key];
        };
        if (std::ranges::all_of(plan.cells, is_number) &&
            !std::ranges::all_of(plan.cells, is_first))
            return key;
    }
    return std::nullopt;
}

/// What tells a cell's line from the others: all keys but the one of the axis.
std::string line_of(const Plan& plan, std::size_t cell, std::size_t axis) {
    std::string name;
    for (std::size_t key = 0; key < plan.keys.size(); ++key) {
        if (key == axis) continue;
        const std::string_view path = plan.keys[key];
        name += fmt::format("{}{} {}", name.empty() ? "" : ", ", path.substr(path.rfind('.') + 1),
                            value_text(plan.cells[cell][key]));
    }
    return name.empty() ? "measured" : name;
}

report::ChartPoint point_of(double x, const Estimate& estimate) {
    report::ChartPoint point{.x = x, .y = estimate.mean.value_or(0)};
    if (estimate.interval)
        point.interval = {.low = estimate.interval->low, .high = estimate.interval->high};
    return point;
}

/// Lines in the order in which their first cells come.
std::vector<report::ChartSeries> lines_of(const Plan& plan, const std::vector<Estimate>& estimates,
                                          std::size_t axis) {
    std::vector<report::ChartSeries> lines;
    for (std::size_t cell = 0; cell < plan.cells.size(); ++cell) {
        if (!estimates[cell].mean) continue;
        const std::string name = line_of(plan, cell, axis);
        auto line = std::ranges::find(lines, name, &report::ChartSeries::name);
        if (line == lines.end()) {
            lines.push_back(
                {.name = name, .mark = report::ChartSeries::Mark::points, .points = {}});
            line = std::prev(lines.end());
        }
        line->points.push_back(point_of(*number_of(plan.cells[cell][axis]), estimates[cell]));
    }
    for (report::ChartSeries& line : lines)
        std::ranges::sort(line.points, {}, &report::ChartPoint::x);
    return lines;
}

/// The measure that says what theory expects of this one; empty if there is none.
std::string theory_of(std::string_view measure) {
    constexpr std::string_view figures = "attack.figures.";
    if (measure.starts_with(figures))
        return fmt::format("attack.theory.{}", measure.substr(figures.size()));
    if (measure == "attack.succeeded") return "attack.theory_odds";
    if (measure == "stale_share") return "stale_share_expected";
    return {};
}

void add_theory(report::Chart& chart, const Plan& plan, const Results& results, std::size_t axis) {
    const auto theory =
        std::ranges::find(results.measures, theory_of(chart.name), &KnownMeasure::name);
    if (theory == results.measures.end()) return;
    const auto index = static_cast<std::size_t>(theory - results.measures.begin());
    for (report::ChartSeries& line : lines_of(plan, results.estimates[index], axis)) {
        line.name = chart.series.size() == 1 ? "theory" : "theory for " + line.name;
        line.mark = report::ChartSeries::Mark::line;
        line.is_theory = true;
        chart.series.push_back(std::move(line));
    }
}

bool differs(const std::vector<Estimate>& estimates) {
    return std::ranges::any_of(estimates, [&](const Estimate& estimate) {
        return estimate.mean != estimates.front().mean;
    });
}

std::string interval_text(const Estimate& estimate) {
    if (!estimate.interval) return "-";
    return fmt::format("{:.6g} to {:.6g}", estimate.interval->low, estimate.interval->high);
}

std::string mean_text(const Estimate& estimate) {
    return estimate.mean ? fmt::format("{:.6g}", *estimate.mean) : "-";
}

report::Page::Table figures_of(const Plan& plan, const std::vector<Estimate>& estimates,
                               const std::vector<Estimate>& differences) {
    const bool compares = has_differences(plan);
    report::Page::Table table{.head = plan.keys, .rows = {}};
    table.head.insert(table.head.end(), {"runs", "mean", "95 % interval"});
    if (compares) table.head.insert(table.head.end(), {"change", "95 % interval"});
    for (std::size_t cell = 0; cell < plan.cells.size(); ++cell) {
        std::vector<std::string> row;
        for (const KeyValue& value : plan.cells[cell]) row.push_back(value_text(value));
        const Estimate& estimate = estimates[cell];
        row.push_back(std::to_string(estimate.runs));
        row.push_back(mean_text(estimate));
        row.push_back(interval_text(estimate));
        if (compares) {
            row.push_back(mean_text(differences[cell]));
            row.push_back(interval_text(differences[cell]));
        }
        table.rows.push_back(std::move(row));
    }
    return table;
}

void add_failed(report::Page& page, const std::vector<FailedRun>& failed) {
    if (failed.empty()) return;
    page.heading("Runs that failed");
    report::Page::Table table{.head = {"cell", "seed", "error"}, .rows = {}};
    for (const FailedRun& run : failed)
        table.rows.push_back({std::to_string(run.job.cell), std::to_string(run.seed), run.error});
    page.table(table);
}

void add_source(report::Page& page, const SweepResult& result, const SweepSource& source) {
    page.heading("Repeat this sweep");
    if (source.command.empty()) {
        page.paragraph("The file of these results names neither their command nor their plan.");
    } else {
        page.paragraph("With this version, the same command gives the same results:");
        page.literal(source.command);
    }
    page.table({.head = {},
                .rows = {{"Version of the program", result.version},
                         {"Hash of the plan and its files", to_hex(result.plan_hash.view())}}});
    if (source.plan.empty()) return;
    page.heading("Plan");
    page.literal(source.plan, "plan.sweep.toml");
}

}  // namespace

std::vector<report::Chart> charts_of(const Plan& plan, const Results& results) {
    const auto axis = axis_of(plan);
    if (!axis) return {};
    std::vector<report::Chart> charts;
    for (std::size_t i = 0; i < results.measures.size(); ++i) {
        const std::string& measure = results.measures[i].name;
        if (!differs(results.estimates[i]) || measure.starts_with("attack.theory")) continue;
        report::Chart chart{.name = measure,
                            .title = measure,
                            .caption = "Means over the runs of each cell, with 95 % intervals.",
                            .x = {.label = plan.keys[*axis]},
                            .y = {.label = "mean"},
                            .series = lines_of(plan, results.estimates[i], *axis)};
        if (chart.series.size() > lines_max) continue;
        add_theory(chart, plan, results, *axis);
        charts.push_back(std::move(chart));
    }
    return charts;
}

std::string sweep_document(const Plan& plan, const SweepResult& result,
                           std::span<const report::Chart> charts, const SweepSource& source) {
    const Results& results = result.results;
    const auto runs = std::reduce(results.runs.begin(), results.runs.end(), std::uint64_t{0});
    report::Page page{plan.name.empty() ? plan.scenario : plan.name};
    if (!plan.description.empty()) page.paragraph(plan.description);
    page.paragraph(fmt::format("{} of the scenario {}, in {}.",
                               report::counted(runs, "run", "runs"), plan.scenario,
                               report::counted(plan.cells.size(), "cell", "cells")));
    if (!result.is_finished) page.paragraph("The sweep is not finished: runs are missing.");
    if (has_differences(plan)) {
        page.paragraph(
            fmt::format("Changes are from {}, in runs with the same seeds.", baseline_text(plan)));
    }
    for (std::size_t i = 0; i < results.measures.size(); ++i) {
        const std::string& measure = results.measures[i].name;
        page.heading(measure);
        const auto chart = std::ranges::find(charts, measure, &report::Chart::name);
        if (chart != charts.end()) page.chart(*chart);
        page.table(figures_of(plan, results.estimates[i], results.differences[i]));
    }
    add_failed(page, results.failed);
    add_source(page, result, source);
    return page.finish();
}

}  // namespace bezant::sweep
