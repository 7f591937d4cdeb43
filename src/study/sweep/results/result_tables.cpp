// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/result_tables.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <fstream>
#include <functional>

#include "core/text/csv.hpp"
#include "study/report/deviation_words.hpp"
#include "study/report/plain_numbers.hpp"
#include "study/report/population.hpp"
#include "study/report/text_style.hpp"
#include "study/statistics/sample_mean.hpp"
#include "study/sweep/results/measure_words.hpp"
#include "system/os/file.hpp"

namespace bezant::sweep {

namespace {

/// A value of a row as a field of a CSV file. Numbers have the shortest text that identifies them.
std::string field_of(const sqlite::Statement& row, int column) {
    if (row.is_null(column)) return {};
    if (row.is_text(column)) return row.text(column);
    if (row.is_integer(column)) return fmt::format("{}", row.integer(column));
    return fmt::format("{}", row.number(column));
}

using Fields = std::vector<std::string>;
/// Appends to the fields of a row those that its query does not have.
using MoreFields = std::function<void(const sqlite::Statement&, Fields&)>;

/// Writes the rows of a query to a CSV file, below a line with the names of the columns.
Result<void> write_csv(ResultFile& file, const std::string& path, const Fields& columns,
                       const std::string& query, const MoreFields& add_more = {}) {
    std::ofstream out{system::path_from_utf8(path), std::ios::binary | std::ios::trunc};
    out << csv_line(columns);
    auto rows = file.database().prepare(query);
    Fields fields;
    while (rows.step()) {
        fields.clear();
        for (int i = 0; i < rows.columns(); ++i) fields.push_back(field_of(rows, i));
        if (add_more) add_more(rows, fields);
        out << csv_line(fields);
    }
    out.close();
    if (!file.error().empty()) return unexpected(environment_error(file.error()));
    if (!out) return unexpected(environment_error(fmt::format("cannot write {}", path)));
    return {};
}

/// The names of the columns for keys in the table `cells`, each preceded by a comma.
std::string key_columns(const Plan& plan) {
    std::string columns;
    for (const std::string& key : plan.keys) columns += ", cells." + sqlite::quoted_name(key);
    return columns;
}

/// An SQL expression that sorts measures in this order.
std::string order_of(const std::vector<KnownMeasure>& measures) {
    std::string order = "CASE measure";
    for (std::size_t i = 0; i < measures.size(); ++i) {
        std::string literal;
        for (const char letter : measures[i].name)
            literal += letter == '\'' ? "''" : std::string{letter};
        order += fmt::format(" WHEN '{}' THEN {}", literal, i);
    }
    return measures.empty() ? "measure" : order + " END";
}

std::optional<double> number_or_nothing(const sqlite::Statement& row, int column) {
    return row.is_null(column) ? std::nullopt : std::optional{row.number(column)};
}

/// Reads a table of estimates, by measure, then by cell. The columns are: cell, measure, n, mean,
/// low, high.
std::vector<std::vector<Estimate>> estimates_in(sqlite::Database& database, const Plan& plan,
                                                const std::vector<KnownMeasure>& measures,
                                                std::string_view table) {
    std::vector<std::vector<Estimate>> estimates(measures.size(),
                                                 std::vector<Estimate>(plan.cells.size()));
    auto rows =
        database.prepare(fmt::format("SELECT cell, measure, n, mean, low, high FROM {}", table));
    while (rows.step()) {
        const auto found = std::ranges::find(measures, rows.text(1), &KnownMeasure::name);
        if (found == measures.end()) continue;
        Estimate estimate{static_cast<std::uint64_t>(rows.integer(2)), number_or_nothing(rows, 3)};
        if (!rows.is_null(4)) estimate.interval = {rows.number(4), rows.number(5)};
        estimates[static_cast<std::size_t>(found - measures.begin())]
                 [static_cast<std::size_t>(rows.integer(0))] = estimate;
    }
    return estimates;
}

/// Returns for each cell the mean of the theory of a measure, if nearly all runs that have the
/// measure have that, too.
std::vector<std::optional<double>> theory_in(sqlite::Database& database, const Plan& plan,
                                             const std::string& measure,
                                             const std::vector<Estimate>& estimates) {
    std::vector<std::optional<double>> means(plan.cells.size());
    const std::string theory = theory_of(measure);
    if (theory.empty()) return means;
    std::vector<statistics::SampleMean> values(plan.cells.size());
    std::vector<std::uint64_t> runs(plan.cells.size());
    auto rows = database.prepare(
        "SELECT cell, value FROM measures WHERE measure = ? ORDER BY cell, number");
    rows.bind(std::string_view{theory});
    while (rows.step()) {
        if (rows.integer(0) < 0 || rows.integer(0) >= std::ssize(values)) continue;
        const auto cell = static_cast<std::size_t>(rows.integer(0));
        values[cell].add(rows.number(1));
        if (report::did_theory_hold(++runs[cell], estimates[cell].runs))
            means[cell] = values[cell].mean();
    }
    return means;
}

/// Writes a table of estimates with the keys of their cells. `columns` come after the keys, and
/// then those of `add_more`.
Result<void> write_estimates(ResultFile& file, const Plan& plan, const std::string& path,
                             std::string_view table, const Fields& columns,
                             const Fields& more_columns = {}, const MoreFields& add_more = {}) {
    std::vector<std::string> head{"cell"};
    head.insert(head.end(), plan.keys.begin(), plan.keys.end());
    head.insert(head.end(), columns.begin(), columns.end());
    head.insert(head.end(), more_columns.begin(), more_columns.end());
    return write_csv(
        file, path, head,
        fmt::format("SELECT cells.cell{}, {} FROM {} JOIN cells USING (cell) "
                    "ORDER BY cells.cell, {}",
                    key_columns(plan), fmt::join(columns, ", "), table, order_of(file.measures())),
        add_more);
}

/// Appends the fields from `theory` on.
void add_remark_fields(Fields& fields, const Results& results, std::size_t cell,
                       const std::string& name) {
    const auto measure = static_cast<std::size_t>(
        std::ranges::find(results.measures, name, &KnownMeasure::name) - results.measures.begin());
    const auto& theory = results.theory.at(measure).at(cell);
    const CellRemarks& remarks = results.remarks[cell];
    const bool lacks_theory = remarks.no_theory && name.starts_with("attack.");
    std::string kinds;
    for (const auto& [kind, remark] : remarks.deviations)
        kinds += (kinds.empty() ? "" : " ") + kind;
    fields.push_back(theory ? fmt::to_string(*theory) : "");
    fields.push_back(lacks_theory ? remarks.no_theory->example : "");
    fields.push_back(remarks.not_as_asked ? fmt::to_string(*remarks.not_as_asked) : "");
    fields.push_back(std::move(kinds));
    const Population& population = results.populations.at(measure);
    std::ranges::move(population.fields(cell), std::back_inserter(fields));
    fields.push_back(population.cells.empty() ? ""
                                              : fmt::to_string(population.cells[cell].more_than));
}

/// Adds the names of the counts behind each statistic that lacks some times, unless they are there.
/// Returns their columns for a query of the view `results`.
std::string add_population_columns(Fields& head, const Results& results) {
    std::string columns;
    for (std::size_t i = 0; i < results.measures.size(); ++i) {
        if (!results.populations[i].is_partial()) continue;
        const auto measures = report::population_measures(results.measures[i].name).value();
        Fields names = measures.left_out;
        names.insert(names.begin(), measures.samples);
        if (results.populations[i].sum().censored > 0)
            names.insert(names.end(), {measures.censored, measures.more_than});
        for (const std::string& name : names) {
            if (std::ranges::count(head, name) > 0 || name.contains('\'')) continue;
            head.push_back(name);
            columns += fmt::format(
                ", (SELECT value FROM measures WHERE cell = results.cell AND number = "
                "results.number AND measure = '{}')",
                name);
        }
    }
    return columns;
}

Result<void> write_runs(ResultFile& file, const Plan& plan, const Results& results,
                        const std::string& path) {
    Fields head{"cell", "number", "seed"};
    head.insert(head.end(), plan.keys.begin(), plan.keys.end());
    head.insert(head.end(), {"error", "digest"});
    for (const KnownMeasure& measure : file.measures()) head.push_back(measure.name);
    // The view lacks this column: released programs would take it for a measure.
    head.emplace_back("deviations");
    const std::string populations = add_population_columns(head, results);
    const char* kinds =
        "(SELECT group_concat(kind, ' ') FROM (SELECT DISTINCT kind FROM deviations"
        " WHERE cell = results.cell AND number = results.number ORDER BY kind))";
    return write_csv(
        file, path, head,
        fmt::format("SELECT *, {}{} FROM results ORDER BY cell, number",
                    has_table(file.database(), "deviations") ? kinds : "NULL", populations));
}

}  // namespace

CellPopulation Population::sum() const {
    CellPopulation all;
    for (const CellPopulation& cell : cells) {
        all = {all.samples + cell.samples, all.censored + cell.censored,
               all.left_out + cell.left_out, all.more_than + cell.more_than};
    }
    return all;
}

std::vector<std::string> Population::fields(std::size_t cell) const {
    if (cells.empty()) return std::vector<std::string>(3);
    return {fmt::to_string(cells[cell].samples), fmt::to_string(cells[cell].censored),
            fmt::to_string(cells[cell].left_out)};
}

Population population_in(sqlite::Database& database, const Plan& plan, const std::string& measure) {
    const auto names = report::population_measures(measure);
    if (!names) return {};
    std::vector<CellPopulation> cells(plan.cells.size());
    bool is_stored = false;
    const auto add = [&](std::string_view name, std::uint64_t CellPopulation::* count) {
        auto rows = database.prepare(
            "SELECT cell, CAST(total(value) AS INTEGER) FROM measures WHERE measure = ? GROUP BY "
            "cell");
        rows.bind(name);
        while (rows.step()) {
            const auto cell = static_cast<std::size_t>(rows.integer(0));
            if (cell < cells.size())
                cells[cell].*count += static_cast<std::uint64_t>(rows.integer(1));
            is_stored = true;
        }
    };
    for (const std::string& name : names->left_out) add(name, &CellPopulation::left_out);
    if (!is_stored) return {};
    add(names->samples, &CellPopulation::samples);
    add(names->censored, &CellPopulation::censored);
    add(names->more_than, &CellPopulation::more_than);
    return {std::move(cells)};
}

std::string population_note(const Population& population, const std::string& measure) {
    const CellPopulation all = population.sum();
    const std::string samples =
        "Together the runs have " + report::counted(all.samples, "sample", "samples");
    if (!population.is_partial()) return samples + ", and leave none out.";
    return fmt::format("{}, {} censored and {} left out. {}", samples,
                       report::grouped(all.censored), report::grouped(all.left_out),
                       report::population_measures(measure).value().explanation);
}

bool Results::has_theory(std::size_t measure) const {
    return std::ranges::any_of(theory[measure], [](const auto& mean) { return mean.has_value(); });
}

Results results_of(sqlite::Database& database, const Plan& plan,
                   const std::vector<KnownMeasure>& measures) {
    Results results{.measures = measures,
                    .estimates = estimates_in(database, plan, measures, "statistics"),
                    .differences = estimates_in(database, plan, measures, "differences"),
                    .theory = {},
                    .runs = std::vector<std::uint32_t>(plan.cells.size()),
                    .failed = {},
                    .remarks = remarks_in(database, plan)};
    for (std::size_t i = 0; i < measures.size(); ++i)
        results.theory.push_back(theory_in(database, plan, measures[i].name, results.estimates[i]));
    for (const KnownMeasure& each : measures)
        results.populations.push_back(population_in(database, plan, each.name));
    const auto is_of_attack = [](const KnownMeasure& each) {
        return each.name.starts_with("attack.");
    };
    if (std::ranges::none_of(measures, is_of_attack))
        for (CellRemarks& cell : results.remarks) cell.no_theory.reset();
    auto runs =
        database.prepare("SELECT cell, number, seed, error FROM runs ORDER BY cell, number");
    while (runs.step()) {
        const Job job{static_cast<std::uint32_t>(runs.integer(0)),
                      static_cast<std::uint32_t>(runs.integer(1))};
        ++results.runs[job.cell];
        if (!runs.is_null(3)) results.failed.push_back({job, runs.integer(2), runs.text(3)});
    }
    return results;
}

Result<void> write_tables(ResultFile& file, const Plan& plan, const Results& results,
                          const std::string& folder) {
    auto done = write_runs(file, plan, results, folder + "/runs.csv");
    if (!done) return done;
    const auto add_remarks = [&](const sqlite::Statement& row, Fields& fields) {
        add_remark_fields(fields, results, static_cast<std::size_t>(row.integer(0)),
                          row.text(static_cast<int>(plan.keys.size()) + 1));
    };
    done = write_estimates(file, plan, folder + "/cells.csv", "statistics",
                           {"measure", "n", "mean", "low", "high"},
                           {"theory", "no_theory", "not_as_asked", "deviations", "samples",
                            "censored", "left_out", "more_than"},
                           add_remarks);
    if (!done) return done;
    return write_estimates(file, plan, folder + "/differences.csv", "differences",
                           {"baseline", "measure", "n", "mean", "low", "high"});
}

}  // namespace bezant::sweep
