// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/stored_sweep.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/hex.hpp"
#include "sim/scenario_file.hpp"
#include "study/sweep/quantity.hpp"

namespace bezant::sweep {

namespace {

/// The tables that every release writes, besides `sweep`.
constexpr std::array first_tables{"cells", "runs", "measures", "measure_kinds", "statistics"};
/// The tables whose rows belong to cells.
constexpr std::array tables_of_cells{"runs", "statistics", "differences", "deviations",
                                     "no_theory"};

std::optional<Quantity> quantity_of_key(std::string_view key) {
    const auto keys = sim::scenario_keys();
    const auto found = std::ranges::find(keys, key, &sim::ScenarioKey::path);
    return found == keys.end() ? std::nullopt : quantity_of(found->type);
}

/// Writes a stored number as a plan does, with its unit if the key has one.
std::string written_number(double number, const std::optional<Quantity>& quantity) {
    constexpr double units_max = 9e18;
    if (!quantity) return fmt::format("{}", number);
    const auto unit = quantity->store(1);
    const auto* part = std::get_if<double>(&unit);
    const double units = part == nullptr ? number : number / *part;
    return units >= 0 && units < units_max ? quantity->write(std::llround(units))
                                           : fmt::format("{}", number);
}

KeyValue key_value_in(const sqlite::Statement& row, int column,
                      const std::optional<Quantity>& quantity) {
    if (row.is_null(column)) return KeyValue::not_set();
    if (row.is_text(column)) return {row.text(column), row.text(column)};
    if (row.is_integer(column)) return {row.text(column), row.integer(column)};
    return {written_number(row.number(column), quantity), row.number(column)};
}

/// Reads keys and cells. Returns false unless the cells have the numbers from 0, without a gap.
bool read_cells(sqlite::Database& database, Plan& plan) {
    auto columns = database.prepare("SELECT name FROM pragma_table_info('cells') WHERE cid > 0");
    std::vector<std::optional<Quantity>> quantities;
    std::string names = "cell";
    while (columns.step()) {
        plan.keys.push_back(columns.text(0));
        quantities.push_back(quantity_of_key(plan.keys.back()));
        names += ", " + sqlite::quoted_name(plan.keys.back());
    }
    auto rows = database.prepare(fmt::format("SELECT {} FROM cells ORDER BY cell", names));
    while (rows.step()) {
        const std::size_t cell = plan.cells.size();
        if (cell == cells_max || rows.integer(0) != static_cast<std::int64_t>(cell)) return false;
        std::vector<KeyValue>& values = plan.cells.emplace_back();
        for (std::size_t key = 0; key < quantities.size(); ++key)
            values.push_back(key_value_in(rows, static_cast<int>(key) + 1, quantities[key]));
    }
    return !plan.cells.empty();
}

bool names_unknown_cell(sqlite::Database& database, const char* table, const char* column,
                        const Plan& plan) {
    if (!has_table(database, table)) return false;
    return database
        .prepare(fmt::format(
            "SELECT 1 FROM {0} WHERE typeof({1}) != 'integer' OR {1} NOT BETWEEN 0 AND {2}", table,
            column, plan.cells.size() - 1))
        .step();
}

PlanFacts read_facts(sqlite::Database& database) {
    PlanFacts facts;
    if (!has_table(database, "plan")) return facts;
    auto rows = database.prepare("SELECT name, value FROM plan");
    while (rows.step()) facts[rows.text(0)] = rows.text(1);
    return facts;
}

/// Reads everything but the table `sweep`. The error says what is damaged.
Result<void> read_plan_tables(sqlite::Database& database, StoredSweep& stored) {
    for (const char* table : first_tables) {
        if (!has_table(database, table))
            return unexpected(input_error(fmt::format("the table '{}' is missing", table)));
    }
    Plan& plan = stored.plan;
    if (!read_cells(database, plan))
        return unexpected(
            input_error(fmt::format("its cells are not 1 to {}, numbered from 0", cells_max)));
    for (const char* table : tables_of_cells) {
        if (names_unknown_cell(database, table, "cell", plan))
            return unexpected(
                input_error(fmt::format("the table '{}' names an unknown cell", table)));
    }
    if (names_unknown_cell(database, "differences", "baseline", plan))
        return unexpected(input_error("the table 'differences' names an unknown baseline"));
    if (auto sum = database.prepare("SELECT total(wall_seconds) FROM runs"); sum.step())
        stored.wall_seconds = sum.number(0);
    stored.facts = read_facts(database);
    plan.description = stored.fact("description");
    for (const auto& [name, member] : figure_parts)
        plan.figure.*member = stored.fact(fmt::format("figure.{}", name));
    if (database.failed()) return unexpected(input_error(database.error()));
    return {};
}

}  // namespace

std::string StoredSweep::fact(const std::string& name) const {
    const auto found = facts.find(name);
    return found == facts.end() ? std::string{} : found->second;
}

bool has_table(sqlite::Database& database, std::string_view name) {
    return database
        .prepare("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND rootpage > 0 AND name = ?")
        .bind(name)
        .step();
}

Result<StoredSweep> read_stored_sweep(sqlite::Database& database, const std::string& path) {
    const auto damaged = [&](const std::string& why) {
        return unexpected(
            input_error(fmt::format("{} is damaged: {}", path, why),
                        "restore it from a copy, or run the sweep again in another folder"));
    };
    if (!has_table(database, "sweep")) {
        return unexpected(input_error(fmt::format("{} does not hold the results of a sweep", path),
                                      "name another folder"));
    }
    auto format = database.prepare("SELECT format FROM sweep");
    if (format.step() && format.integer(0) > result_format) {
        return unexpected(
            input_error(fmt::format("{} has format {}, which this version of Bezant cannot read",
                                    path, format.integer(0)),
                        "update Bezant"));
    }
    auto row = database.prepare("SELECT name, scenario, version, plan_hash, finished FROM sweep");
    const auto hash = row.step() ? fixed_from_hex<Hash256>(row.text(3)) : std::nullopt;
    if (!hash) return damaged("the table 'sweep' has no hash of a plan");
    StoredSweep stored;
    stored.plan.name = row.text(0);
    stored.plan.scenario = row.text(1);
    stored.version = row.text(2);
    stored.plan_hash = *hash;
    stored.is_finished = row.integer(4) != 0;
    if (const auto read = read_plan_tables(database, stored); !read)
        return damaged(read.error().what);
    return stored;
}

}  // namespace bezant::sweep
