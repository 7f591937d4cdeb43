// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/result_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

#include "core/base/hex.hpp"
#include "core/base/text_encoding.hpp"
#include "core/text/json.hpp"
#include "study/report/document/rounded.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::sweep {

namespace {

constexpr std::size_t failed_shown_max = 20;

/// Formats rows as a table. Each column is as wide as its longest text.
class Table {
public:
    explicit Table(std::vector<std::string> head) { add(std::move(head)); }

    void add(std::vector<std::string> row) {
        widths_.resize(std::max(widths_.size(), row.size()));
        for (std::size_t i = 0; i < row.size(); ++i)
            widths_[i] = std::max(widths_[i], display_width(row[i]));
        rows_.push_back(std::move(row));
    }

    /// The table as text. Columns from `first_right` on are right-aligned.
    [[nodiscard]] std::string text(std::size_t first_right) const {
        std::string text;
        for (const auto& row : rows_) {
            std::string line;
            for (std::size_t i = 0; i < row.size(); ++i) {
                const std::size_t padding = widths_[i] - display_width(row[i]);
                const std::string spaces(padding, ' ');
                line += "  " + (i >= first_right ? spaces + row[i] : row[i] + spaces);
            }
            line.erase(line.find_last_not_of(' ') + 1);
            text += line + '\n';
        }
        return text;
    }

private:
    std::vector<std::size_t> widths_;
    std::vector<std::vector<std::string>> rows_;
};

void add_numbers(std::vector<std::string>& row, const Estimate& estimate) {
    const auto& interval = estimate.interval;
    row.push_back(estimate.mean ? report::rounded_text(*estimate.mean, interval) : "-");
    row.push_back(interval ? report::rounded_text(interval->low, interval) : "-");
    row.push_back(interval ? report::rounded_text(interval->high, interval) : "-");
}

std::string table_of(const Plan& plan, const Results& results, std::size_t measure, bool compares) {
    const bool has_theory = results.has_theory(measure);
    std::vector<std::string> head = plan.keys;
    head.insert(head.end(), {"runs", "mean", "low", "high"});
    if (has_theory) head.emplace_back("theory");
    if (compares) head.insert(head.end(), {"change", "low", "high"});
    const Population& population = results.populations[measure];
    const bool is_partial = population.is_partial();
    if (is_partial) head.insert(head.end(), {"samples", "censored", "left out"});
    Table table{std::move(head)};
    for (std::size_t cell = 0; cell < plan.cells.size(); ++cell) {
        const Estimate& estimate = results.estimates[measure][cell];
        const auto& theory = results.theory[measure][cell];
        std::vector<std::string> row;
        for (const KeyValue& value : plan.cells[cell]) row.push_back(value_text(value));
        row.push_back(fmt::format("{}", estimate.runs));
        add_numbers(row, estimate);
        if (population.is_bound(cell)) row[plan.keys.size() + 1].insert(0, "> ");
        if (has_theory)
            row.push_back(theory ? report::rounded_text(*theory, estimate.interval) : "-");
        if (compares) add_numbers(row, results.differences[measure][cell]);
        if (is_partial) std::ranges::move(population.fields(cell), std::back_inserter(row));
        if (const std::uint32_t runs = results.remarks[cell].not_as_asked.value_or(0); runs > 0)
            row.push_back(fmt::format("!{}", runs));
        table.add(std::move(row));
    }
    return table.text(plan.keys.size());
}

std::string differences_of(const Plan& plan, const Results& results, std::size_t measure) {
    std::vector<std::string> head = plan.keys;
    head.insert(head.end(), {"change", "low", "high"});
    Table table{std::move(head)};
    for (std::size_t cell = 0; cell < plan.cells.size(); ++cell) {
        std::vector<std::string> row;
        for (const KeyValue& value : plan.cells[cell]) row.push_back(value_text(value));
        add_numbers(row, results.differences[measure][cell]);
        table.add(std::move(row));
    }
    return table.text(plan.keys.size());
}

/// The differences between cells get a table of their own if one table would be too wide.
std::string tables_of(const report::TextStyle& style, const Plan& plan, const Results& results,
                      std::size_t measure) {
    std::string whole = table_of(plan, results, measure, has_differences(plan));
    if (!has_differences(plan) || whole.find('\n') <= style.columns) return whole;
    return table_of(plan, results, measure, false) + '\n' + differences_of(plan, results, measure);
}

std::string failed_text(const report::TextStyle& style, const std::vector<FailedRun>& failed) {
    if (failed.empty()) return {};
    std::string text =
        report::toned(style, report::Tone::bad,
                      fmt::format("\n{} failed\n", report::counted(failed.size(), "run", "runs")));
    for (std::size_t i = 0; i < std::min(failed.size(), failed_shown_max); ++i) {
        text += fmt::format("  cell {}, seed {}: {}\n", failed[i].job.cell, failed[i].seed,
                            failed[i].error);
    }
    if (failed.size() > failed_shown_max) text += "  ... and more: see results.sqlite\n";
    return text;
}

std::string remarks_text(const report::TextStyle& style, const Plan& plan, const Remarks& remarks) {
    std::string text;
    for (const std::string& note : theory_notes(plan, remarks))
        text += '\n' + report::wrapped(style, "", note);
    if (const std::string line = deviations_line(remarks); !line.empty())
        text += '\n' + report::wrapped(style, "", line + ". !N marks a cell with N such runs.");
    return text;
}

/// Returns the measures that the plan names. If it names none, returns the usual first results:
/// those of an attack, and those that are not 0 in every cell.
std::vector<std::size_t> shown_measures(const Plan& plan, const Results& results) {
    std::vector<std::size_t> shown;
    if (!plan.measures.empty()) {
        shown.resize(results.measures.size());
        std::iota(shown.begin(), shown.end(), std::size_t{0});
        return shown;
    }
    for (const std::string_view name :
         {"attack.figures.revenue_share", "attack.succeeded", "finality.p50_seconds",
          "finality.undone", "stalls.total_seconds", "stale_share", "propagation.p50_ms"}) {
        for (std::size_t i = 0; i < results.measures.size(); ++i) {
            const auto is_zero = [](const Estimate& each) { return each.mean.value_or(0) == 0; };
            if (results.measures[i].name == name &&
                (name.starts_with("attack.") ||
                 !std::ranges::all_of(results.estimates[i], is_zero)))
                shown.push_back(i);
        }
    }
    return shown;
}

std::uint64_t sum_of(const std::vector<std::uint32_t>& runs) {
    return std::accumulate(runs.begin(), runs.end(), std::uint64_t{0});
}

json::value value_or_null(const std::optional<double>& number) {
    // In braces, a number would become a list of one.
    return number ? json::value(*number) : json::value(nullptr);
}

json::object json_of(const Estimate& estimate) {
    const auto& interval = estimate.interval;
    return {{"n", estimate.runs},
            {"mean", value_or_null(estimate.mean)},
            {"low", value_or_null(interval ? std::optional{interval->low} : std::nullopt)},
            {"high", value_or_null(interval ? std::optional{interval->high} : std::nullopt)}};
}

json::object json_of(const Remark& remark) {
    return {{"runs", remark.runs}, {"seed", remark.seed}, {"example", remark.example}};
}

void add_remark_members(json::object& cell, const CellRemarks& remarks) {
    json::object deviations;
    for (const auto& [kind, remark] : remarks.deviations) deviations[kind] = json_of(remark);
    cell["not_as_asked"] = nullptr;
    if (remarks.not_as_asked) cell["not_as_asked"] = *remarks.not_as_asked;
    cell["deviations"] = std::move(deviations);
    cell["no_theory"] = nullptr;
    if (remarks.no_theory) cell["no_theory"] = json_of(*remarks.no_theory);
}

json::object json_of(const Plan& plan, const Results& results, std::size_t cell) {
    json::object keys;
    for (std::size_t i = 0; i < plan.keys.size(); ++i) {
        std::visit([&](const auto& stored) { keys[plan.keys[i]] = stored; },
                   plan.cells[cell][i].stored);
        if (!plan.cells[cell][i].is_set) keys[plan.keys[i]] = nullptr;
    }
    const std::uint32_t baseline = plan.baseline_of(static_cast<std::uint32_t>(cell));
    json::object measures;
    for (std::size_t i = 0; i < results.measures.size(); ++i) {
        json::object measure = json_of(results.estimates[i][cell]);
        measure["theory"] = value_or_null(results.theory[i][cell]);
        if (const auto& cells = results.populations[i].cells; !cells.empty()) {
            const auto& [samples, censored, left_out, more_than] = cells[cell];
            measure.insert({{"samples", samples},
                            {"censored", censored},
                            {"left_out", left_out},
                            {"more_than", more_than}});
        }
        measure["difference"] = nullptr;
        if (baseline != cell) {
            json::object difference = json_of(results.differences[i][cell]);
            difference["baseline"] = baseline;
            measure["difference"] = std::move(difference);
        }
        measures[results.measures[i].name] = std::move(measure);
    }
    json::object object{
        {"cell", cell}, {"keys", std::move(keys)}, {"measures", std::move(measures)}};
    add_remark_members(object, results.remarks[cell]);
    return object;
}

}  // namespace

std::string result_text(const report::TextStyle& style, const Plan& plan, const SweepResult& result,
                        std::string_view folder) {
    std::string text =
        fmt::format("{}, {} of {}\n", report::counted(sum_of(result.results.runs), "run", "runs"),
                    report::counted(plan.cells.size(), "cell", "cells"),
                    plan.name.empty() ? plan.scenario : plan.name);
    if (!result.is_finished) text += "the sweep is not finished: runs are missing\n";
    if (has_differences(plan))
        text += fmt::format("change: from {}, in runs with the same seeds\n", baseline_text(plan));
    const std::vector<std::size_t> shown = shown_measures(plan, result.results);
    for (const std::size_t i : shown) {
        text += '\n' + report::toned(style, report::Tone::strong, result.results.measures[i].name);
        text += '\n' + tables_of(style, plan, result.results, i);
        if (const Population& population = result.results.populations[i]; population.is_partial())
            text += report::wrapped(style, "  ",
                                    population_note(population, result.results.measures[i].name));
    }
    if (const std::size_t others = result.results.measures.size() - shown.size(); others > 0) {
        text += fmt::format(
            "\nThere are {} more measures{}. This prints one:\n"
            "bezant sweep --show {} --measure NAME\n",
            others, result.is_finished ? ", which cells.csv lists" : "", folder);
    }
    return text + remarks_text(style, plan, result.results.remarks) +
           failed_text(style, result.results.failed);
}

std::string result_json(const Plan& plan, const SweepResult& result) {
    json::array cells;
    for (std::size_t cell = 0; cell < plan.cells.size(); ++cell)
        cells.push_back(json_of(plan, result.results, cell));
    json::array failures;
    for (const auto& [job, seed, error] : result.results.failed) {
        failures.push_back(json::object{
            {"cell", job.cell}, {"number", job.number}, {"seed", seed}, {"error", error}});
    }
    return json_text(json::object{{"name", plan.name},
                                  {"scenario", plan.scenario},
                                  {"version", result.version},
                                  {"plan_hash", to_hex(result.plan_hash.view())},
                                  {"finished", result.is_finished},
                                  {"runs", sum_of(result.results.runs)},
                                  {"failed", result.results.failed.size()},
                                  {"cells", std::move(cells)},
                                  {"failures", std::move(failures)}});
}

}  // namespace bezant::sweep
