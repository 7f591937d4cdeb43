// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/result_tables.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <fstream>

#include "core/text/csv.hpp"
#include "study/statistics/sample_mean.hpp"
#include "study/sweep/results/measure_words.hpp"

namespace bezant::sweep {

namespace {

/// A value of a row as a field of a CSV file. Numbers have the shortest text that identifies them.
std::string field_of(const sqlite::Statement& row, int column) {
    if (row.is_null(column)) return {};
    if (row.is_text(column)) return row.text(column);
    if (row.is_integer(column)) return fmt::format("{}", row.integer(column));
    return fmt::format("{}", row.number(column));
}

/// Writes the rows of a query to a CSV file, below a line with the names of the columns.
Result<void> write_csv(ResultFile& file, const std::string& path,
                       const std::vector<std::string>& columns, const std::string& query) {
    std::ofstream out{path, std::ios::binary | std::ios::trunc};
    out << csv_line(columns);
    auto rows = file.database().prepare(query);
    std::vector<std::string> fields(columns.size());
    while (rows.step()) {
        for (std::size_t i = 0; i < fields.size(); ++i)
            fields[i] = field_of(rows, static_cast<int>(i));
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

/// Returns for each cell the mean of the theory of a measure, if its runs have one.
std::vector<std::optional<double>> theory_in(sqlite::Database& database, const Plan& plan,
                                             const std::string& measure) {
    std::vector<std::optional<double>> means(plan.cells.size());
    const std::string theory = theory_of(measure);
    if (theory.empty()) return means;
    std::vector<statistics::SampleMean> values(plan.cells.size());
    auto rows = database.prepare(
        "SELECT cell, value FROM measures WHERE measure = ? ORDER BY cell, number");
    rows.bind(std::string_view{theory});
    while (rows.step()) {
        if (rows.integer(0) < 0 || rows.integer(0) >= std::ssize(values)) continue;
        const auto cell = static_cast<std::size_t>(rows.integer(0));
        values[cell].add(rows.number(1));
        means[cell] = values[cell].mean();
    }
    return means;
}

/// Writes a table of estimates with the keys of their cells. `columns` come after the keys.
Result<void> write_estimates(ResultFile& file, const Plan& plan, const std::string& path,
                             std::string_view table, const std::vector<std::string>& columns) {
    std::vector<std::string> head{"cell"};
    head.insert(head.end(), plan.keys.begin(), plan.keys.end());
    head.insert(head.end(), columns.begin(), columns.end());
    return write_csv(
        file, path, head,
        fmt::format("SELECT cells.cell{}, {} FROM {} JOIN cells USING (cell) "
                    "ORDER BY cells.cell, {}",
                    key_columns(plan), fmt::join(columns, ", "), table, order_of(file.measures())));
}

}  // namespace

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
                    .failed = {}};
    for (const KnownMeasure& measure : measures)
        results.theory.push_back(theory_in(database, plan, measure.name));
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

Result<void> write_tables(ResultFile& file, const Plan& plan, const std::string& folder) {
    std::vector<std::string> of_runs{"cell", "number", "seed"};
    of_runs.insert(of_runs.end(), plan.keys.begin(), plan.keys.end());
    of_runs.insert(of_runs.end(), {"error", "digest"});
    for (const KnownMeasure& measure : file.measures()) of_runs.push_back(measure.name);
    auto done = write_csv(file, folder + "/runs.csv", of_runs,
                          "SELECT * FROM results ORDER BY cell, number");
    if (!done) return done;
    done = write_estimates(file, plan, folder + "/cells.csv", "statistics",
                           {"measure", "n", "mean", "low", "high"});
    if (!done) return done;
    return write_estimates(file, plan, folder + "/differences.csv", "differences",
                           {"baseline", "measure", "n", "mean", "low", "high"});
}

}  // namespace bezant::sweep
