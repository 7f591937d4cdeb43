// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/stored_results.hpp"
#include "core/base/suggestion.hpp"
#include "system/os/file.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <numeric>

namespace bezant::sweep {

namespace {

/// Far more than a run has. Results take memory for each measure of each cell.
constexpr std::size_t stored_measures_max = 2'000;

unexpected<Error> unreadable(const std::string& path, const sqlite::Database& database) {
    const std::string what = fmt::format("cannot read {}: {}", path, database.error());
    if (database.is_locked()) {
        return unexpected(
            environment_error(what, "a sweep is using it: wait for its end, or stop it"));
    }
    return unexpected(input_error(what, "name the folder of a sweep's results"));
}

/// The measures of a finished sweep in the order of its plan, which the view `results` keeps.
std::vector<KnownMeasure> measures_of_view(sqlite::Database& database, const Plan& plan) {
    constexpr std::int64_t other_columns = 5;  // cell, number, seed, error, digest
    auto columns = database.prepare("SELECT name FROM pragma_table_info('results') WHERE cid >= ?");
    columns.bind(other_columns + std::ssize(plan.keys));
    std::vector<KnownMeasure> measures;
    while (columns.step()) {
        // SQLite appends ":1" to a measure that has the name of a key.
        const std::string name = columns.text(0);
        measures.push_back({name.substr(0, name.find(':')), {}});
    }
    return measures;
}

/// Returns those of the measures that the plan names; all if it names none.
std::vector<KnownMeasure> named_by_plan(std::vector<KnownMeasure> measures,
                                        const StoredSweep& stored) {
    const std::string list = fmt::format(" {},", stored.fact("measures"));
    std::erase_if(measures, [&](const KnownMeasure& each) {
        return list != " ," && !list.contains(fmt::format(" {},", each.name));
    });
    return measures;
}

/// Returns for each cell the baseline of its stored differences, or the cell itself.
std::vector<std::uint32_t> stored_baselines(sqlite::Database& database, const StoredSweep& stored) {
    std::vector<std::uint32_t> baselines(stored.plan.cells.size());
    std::iota(baselines.begin(), baselines.end(), 0U);
    if (!stored.is_finished || !has_table(database, "differences")) return baselines;
    auto rows = database.prepare("SELECT cell, baseline FROM differences");
    while (rows.step()) {
        baselines[static_cast<std::size_t>(rows.integer(0))] =
            static_cast<std::uint32_t>(rows.integer(1));
    }
    return baselines;
}

/// Gives the tables of estimates the `wanted` measures, if the file has them only for the `made`
/// ones. The new tables are temporary, so they hide those of the file and do not change it.
void complete_tables(sqlite::Database& database, const std::vector<KnownMeasure>& made,
                     const Plan& plan, std::vector<KnownMeasure> wanted) {
    std::erase_if(wanted, [&](const KnownMeasure& each) {
        return std::ranges::count(made, each.name, &KnownMeasure::name) > 0;
    });
    const bool has_differences = has_table(database, "differences");
    if (wanted.empty() && has_differences) return;
    database.run(
        "CREATE TEMP TABLE differences (cell, baseline, measure, n, mean, low, high);"
        "CREATE TEMP TABLE statistics AS SELECT * FROM main.statistics; BEGIN");
    if (has_differences) database.run("INSERT INTO differences SELECT * FROM main.differences");
    make_statistics(database, plan, wanted);
    database.run("COMMIT");
}

/// Returns the wanted ones of the stored measures, in the order of `wanted`. If the file `has_all`
/// measures, an entry of a list of counts that no run has is 0, unless it seems misspelt.
Result<std::vector<KnownMeasure>> chosen_of(const std::vector<KnownMeasure>& stored,
                                            const std::vector<std::string>& wanted, bool has_all) {
    std::vector<std::string_view> names;
    for (const KnownMeasure& each : stored) names.emplace_back(each.name);
    std::vector<KnownMeasure> chosen;
    for (const std::string& name : wanted) {
        if (std::ranges::count(chosen, name, &KnownMeasure::name) > 0) continue;
        const auto found = std::ranges::find(stored, name, &KnownMeasure::name);
        const auto similar = found == stored.end() ? nearest(name, names) : std::nullopt;
        if (found != stored.end()) {
            chosen.push_back(*found);
        } else if (has_all && !similar && report::look_up_measure(name).is_count) {
            chosen.push_back({name, report::MeasureKind::count});
        } else {
            return unexpected(
                usage_error(fmt::format("no stored run has the measure {}", name),
                            similar ? fmt::format("did you mean {}?", *similar)
                                    : "'bezant simulate --json' prints those that a run has"));
        }
    }
    return chosen;
}

Result<StoredResults> results_in(sqlite::Database& database, const std::string& path,
                                 const std::vector<std::string>& wanted) {
    auto stored = read_stored_sweep(database, path);
    if (!stored) return unexpected(stored.error());
    if (const std::string watched = stored->fact("stop.measure"); !watched.empty())
        stored->plan.stop.emplace().measure = watched;
    stored->plan.baselines = stored_baselines(database, *stored);
    const auto made = stored->is_finished ? measures_of_view(database, stored->plan)
                                          : std::vector<KnownMeasure>{};
    auto measures = measures_in(database);
    measures.insert(measures.end(), made.begin(), made.end());
    if (measures.size() > stored_measures_max) {
        return unexpected(
            input_error(fmt::format("{} has more than {} measures", path, stored_measures_max),
                        "name a file that 'bezant sweep' has written"));
    }
    const auto chosen = !wanted.empty() ? chosen_of(measures, wanted, !stored->fact("kept").empty())
                        : made.empty()  ? named_by_plan(measures, *stored)
                                        : made;
    if (!chosen) return unexpected(chosen.error());
    complete_tables(database, made, stored->plan, *chosen);
    if (!wanted.empty() || !stored->fact("measures").empty()) {
        for (const KnownMeasure& each : *chosen) stored->plan.measures.push_back(each.name);
    }
    return StoredResults{
        .plan = stored->plan,
        .result = {.plan_hash = stored->plan_hash,
                   .results = results_of(database, stored->plan, *chosen),
                   .version = stored->version,
                   .is_finished = stored->is_finished},
        .source = {.command = stored->fact("command"), .plan = stored->fact("text")}};
}

}  // namespace

Result<StoredResults> read_results(const std::string& location,
                                   const std::vector<std::string>& wanted) {
    std::error_code ignored;
    const bool is_folder = std::filesystem::is_directory(system::path_from_utf8(location), ignored);
    const std::string path =
        is_folder ? system::utf8_of(system::path_from_utf8(location) / "results.sqlite") : location;
    if (!std::filesystem::is_regular_file(system::path_from_utf8(path), ignored)) {
        return unexpected(input_error(fmt::format("there is no file {}", path),
                                      "name the folder of a sweep's results"));
    }
    sqlite::Database database = sqlite::Database::open_existing(path);
    auto results = results_in(database, path, wanted);
    if (database.failed()) return unreadable(path, database);
    if (!results) return unexpected(results.error());
    return *std::move(results);
}

}  // namespace bezant::sweep
