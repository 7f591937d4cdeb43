// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/result_document.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

#include "core/base/hex.hpp"
#include "study/report/document/page.hpp"
#include "study/report/document/rounded.hpp"
#include "study/report/text_style.hpp"
#include "study/sweep/missing_measures.hpp"
#include "study/sweep/results/cell_layout.hpp"

namespace bezant::sweep {

namespace {

bool differs(const std::vector<Estimate>& estimates) {
    return std::ranges::any_of(estimates, [&](const Estimate& estimate) {
        return estimate.mean != estimates.front().mean;
    });
}

/// Returns an estimate in the unit of the page, in which shares are percentages.
Estimate scaled(Estimate estimate, double factor) {
    if (estimate.mean) *estimate.mean *= factor;
    if (estimate.interval)
        estimate.interval = {estimate.interval->low * factor, estimate.interval->high * factor};
    return estimate;
}

void add_estimate(std::vector<std::string>& row, const Estimate& estimate) {
    const auto& interval = estimate.interval;
    row.push_back(estimate.mean ? report::rounded_text(*estimate.mean, interval) : "-");
    row.push_back(interval ? fmt::format("{} to {}", report::rounded_text(interval->low, interval),
                                         report::rounded_text(interval->high, interval))
                           : "-");
}

std::vector<std::string> head_of(const Plan& plan, const std::vector<Words>& keys,
                                 const Words& measure, bool has_theory) {
    std::vector<std::string> head;
    for (std::size_t key = 0; key < keys.size(); ++key) {
        // Values of other types have their unit with them.
        const bool is_whole = std::ranges::any_of(plan.cells, [&](const auto& cell) {
            return std::holds_alternative<std::int64_t>(cell[key].stored);
        });
        head.push_back(is_whole ? keys[key].with_unit() : keys[key].text);
    }
    head.insert(head.end(), {"Runs", Words{"Mean", measure.unit}.with_unit(), "95 % interval"});
    if (has_theory) head.push_back(Words{"Theory", measure.unit}.with_unit());
    const Words change{"Change", measure.is_share() ? "% points" : measure.unit};
    if (has_differences(plan)) head.insert(head.end(), {change.with_unit(), "95 % interval"});
    return head;
}

report::Page::Table figures_of(const Plan& plan, const Results& results, std::size_t measure) {
    const Words words = words_of_measure(results.measures[measure].name);
    const double factor = words.is_share() ? 100 : 1;
    const bool compares = has_differences(plan);
    const bool has_theory = results.has_theory(measure);
    std::vector<Words> keys;
    for (const std::string& key : plan.keys) keys.push_back(words_of_key(key));
    report::Page::Table table{.head = head_of(plan, keys, words, has_theory), .rows = {}};
    const bool deviates = std::ranges::any_of(
        results.remarks, [](const CellRemarks& cell) { return !cell.deviations.empty(); });
    const Population& population = results.populations[measure];
    const bool is_partial = population.is_partial();
    if (is_partial) table.head.insert(table.head.end(), {"Samples", "Censored", "Left out"});
    if (deviates) table.head.emplace_back("Runs not as asked");
    for (std::size_t cell = 0; cell < plan.cells.size(); ++cell) {
        std::vector<std::string> row;
        for (std::size_t key = 0; key < keys.size(); ++key)
            row.push_back(shown_value(plan.cells[cell][key], keys[key]));
        const Estimate estimate = scaled(results.estimates[measure][cell], factor);
        const auto& theory = results.theory[measure][cell];
        row.push_back(std::to_string(estimate.runs));
        add_estimate(row, estimate);
        if (population.is_bound(cell)) row[keys.size() + 1].insert(0, "more than ");
        if (has_theory)
            row.push_back(theory ? report::rounded_text(*theory * factor, estimate.interval) : "-");
        if (compares) add_estimate(row, scaled(results.differences[measure][cell], factor));
        if (is_partial) std::ranges::move(population.fields(cell), std::back_inserter(row));
        if (deviates) row.push_back(std::to_string(results.remarks[cell].not_as_asked.value_or(0)));
        table.rows.push_back(std::move(row));
    }
    return table;
}

void add_remark_paragraphs(report::Page& page, const Plan& plan, const Remarks& remarks) {
    for (const std::string& warning : deviation_warnings(plan, remarks))
        page.literal("Warning: " + warning);
    for (const std::string& note : theory_notes(plan, remarks)) page.paragraph(note);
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
    for (const std::string& warning : measure_warnings(plan, results))
        page.paragraph("Warning: " + warning);
    add_remark_paragraphs(page, plan, results.remarks);
    for (std::size_t i = 0; i < results.measures.size(); ++i) {
        const std::string& measure = results.measures[i].name;
        page.heading(words_of_measure(measure).text);
        const auto chart = std::ranges::find(charts, measure, &report::Chart::name);
        if (chart != charts.end() && differs(results.estimates[i])) {
            page.chart(*chart);
        } else {
            page.paragraph(fmt::format("Means of {} over the runs of each cell.", measure));
        }
        page.numbers(figures_of(plan, results, i));
    }
    add_failed(page, results.failed);
    add_source(page, result, source);
    return page.finish();
}

}  // namespace bezant::sweep
