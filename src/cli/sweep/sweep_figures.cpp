// SPDX-License-Identifier: Apache-2.0
#include "cli/sweep/sweep_figures.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "study/sweep/results/cell_layout.hpp"
#include "study/sweep/results/result_charts.hpp"
#include "study/sweep/results/result_document.hpp"

namespace bezant::cli {

namespace {

/// Returns the plan's figure with the parts that the flags set. A key as y asks for a heat map, a
/// measure for a chart of series; the figure of the other kind then counts for nothing.
sweep::Figure figure_with(const sweep::Plan& plan, const sweep::Figure& flags) {
    const auto is_key = [&](const std::string& name) {
        return std::ranges::count(plan.keys, name);
    };
    const bool changes_kind = !flags.y.empty() && is_key(flags.y) != is_key(plan.figure.y);
    sweep::Figure figure = changes_kind ? sweep::Figure{} : plan.figure;
    if (!flags.x.empty() || !flags.y.empty()) figure.log.clear();
    if (flags.x == figure.series) figure.series.clear();
    if (flags.series == figure.x || flags.y == figure.x) figure.x.clear();
    for (const auto& [name, member] : sweep::figure_parts) {
        if (!(flags.*member).empty()) figure.*member = flags.*member;
    }
    return figure;
}

/// Returns the measure for a file of --plot: that of the flags, else that which it is named after,
/// else the only one that the plan names, else that of its figure.
Result<std::string> measure_of_plot(const std::string& plot, const sweep::Plan& plan,
                                    const sweep::Figure& flags) {
    if (auto flagged = drawn_measure(plan, flags); !flagged.empty()) return flagged;
    std::string name = chart_name(plot);
    const report::MeasureName known = report::look_up_measure(name);
    if (known.can_be || name.starts_with("own.")) return name;
    const bool is_misspelt = !known.suggestion.empty() && name.find_first_of("._") != name.npos;
    const sweep::Figure figure = figure_with(plan, flags);
    const bool has_one = plan.measures.size() == 1 && plan.measures.front() != figure.x;
    name = has_one ? plan.measures.front() : drawn_measure(plan, figure);
    if (!name.empty() && !is_misspelt) return name;
    return unexpected(
        usage_error(fmt::format("--plot {}: there is no such chart", plot),
                    fmt::format("write the name of a measure, as in {}.svg, or choose one with {}",
                                known.suggestion.empty() ? "blocks.stale" : known.suggestion,
                                flags.y.empty() ? "--y" : "--z")));
}

bool is_table_of_sweep(const std::filesystem::path& file) {
    const auto name = file.filename();
    return name == "runs.csv" || name == "cells.csv" || name == "differences.csv";
}

Error at_plot(const std::string& plot, const Error& error) {
    return usage_error(fmt::format("--plot {}: {}", plot, error.what), error.advice);
}

/// Adds these measures to the results, unless they have them or a name is empty.
Result<void> add_measures(sweep::StoredResults& stored, const std::string& location,
                          const std::vector<std::string>& needed) {
    std::vector<std::string> names;
    for (const auto& each : stored.result.results.measures) names.push_back(each.name);
    const std::size_t before = names.size();
    for (const std::string& name : needed)
        if (!name.empty() && std::ranges::count(names, name) == 0) names.push_back(name);
    if (names.size() == before) return {};
    auto more = sweep::read_results(location, names);
    if (!more) return unexpected(more.error());
    stored.result.results = std::move(more->result.results);
    return {};
}

}  // namespace

void SweepFigures::add_flags(CLI::App& app) {
    add_figure_flags(app, files);
    app.get_option("--plot")
        ->description(
            "Write a chart: FILE.svg as a picture, FILE.csv as numbers. A file that is named after "
            "a measure shows that; may be repeated")
        ->option_text("FILE.svg");
    const auto add = [&](const char* name, std::string& part, const char* type, const char* text) {
        app.add_option(name, part, text)->option_text(type);
    };
    add("--x", flags.x, "KEY|MEASURE", "The x axis of charts (default: the first varied key)");
    add("--y", flags.y, "MEASURE|KEY", "The measure of --plot; or a key, which makes heat maps");
    add("--z", flags.z, "MEASURE", "The measure that gives the heat map of --plot its colours");
    add("--series", flags.series, "KEY", "Draw a curve for each value of this key");
    add("--log", flags.log, "AXES",
        "Make these axes logarithmic: x, y, xy, z or none (default: those with a wide range)");
}

Result<void> SweepFigures::check(const sweep::Plan& plan) const {
    std::string typed;
    for (const auto& [name, member] : sweep::figure_parts) {
        if (!(flags.*member).empty())
            typed += fmt::format("{}--{} {}", typed.empty() ? "" : " ", name, flags.*member);
    }
    const auto refusal = [&](const Error& error) {
        return unexpected(typed.empty() ? error
                                        : usage_error(typed + ": " + error.what, error.advice));
    };
    if (typed.empty() && files.is_empty()) return {};
    const sweep::Figure figure = figure_with(plan, flags);
    if (auto good = sweep::check_figure(plan, figure); !good) return refusal(good.error());
    if (files.is_empty()) {
        return refusal(input_error("there is no file to draw in",
                                   "add --plot FILE.svg or --report FILE.html"));
    }
    const auto layout = sweep::layout_of(plan, figure);
    if (!layout && !files.plots.empty())
        return unexpected(at_plot(files.plots.front(), layout.error()));
    if (!layout && !typed.empty()) return refusal(layout.error());
    std::vector<std::string> names;
    for (const std::string& plot : files.plots) {
        if (auto measure = measure_of_plot(plot, plan, flags); !measure)
            return unexpected(measure.error());
        names.push_back(chart_name(plot));
        if (is_table_of_sweep(plot)) {
            return unexpected(usage_error(fmt::format("--plot {}: that is a sweep's table", plot),
                                          "choose another name"));
        }
    }
    return check_figures(files, std::vector<std::string_view>{names.begin(), names.end()});
}

Result<void> SweepFigures::write(sweep::StoredResults stored, const std::string& location) const {
    if (files.is_empty()) return {};
    sweep::Plan& plan = stored.plan;
    std::vector<std::string> measures;
    for (const std::string& plot : files.plots)
        measures.push_back(measure_of_plot(plot, plan, flags).value());
    plan.figure = figure_with(plan, flags);
    if (sweep::names_measure(plan, plan.figure.x)) measures.push_back(plan.figure.x);
    if (!files.report.empty()) measures.push_back(drawn_measure(plan, plan.figure));
    if (auto added = add_measures(stored, location, measures); !added) return added;
    const sweep::Results& results = stored.result.results;
    for (std::size_t i = 0; i < files.plots.size(); ++i) {
        auto chart = sweep::chart_of(plan, results, measures[i]);
        if (!chart) return unexpected(at_plot(files.plots[i], chart.error()));
        if (!stored.result.is_finished) chart->warning = "The sweep is not finished";
        chart->name = chart_name(files.plots[i]);
        const FigureChoice one{.report = {}, .plots = {files.plots[i]}};
        if (auto done = write_plots(one, {&*chart, 1}); !done) return done;
    }
    if (files.report.empty()) return {};
    return write_report(
        files,
        sweep::sweep_document(plan, stored.result, sweep::charts_of(plan, results), stored.source));
}

}  // namespace bezant::cli
