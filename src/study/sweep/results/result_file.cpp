// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/result_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/base/hex.hpp"

namespace bezant::sweep {

namespace {

constexpr std::array<std::string_view, 3> kind_names{"number", "proportion", "count"};

std::string_view name_of(report::MeasureKind kind) {
    return kind_names.at(static_cast<std::size_t>(kind));
}

report::MeasureKind kind_from(std::string_view name) {
    const auto found = std::ranges::find(kind_names, name);
    return static_cast<report::MeasureKind>(found == kind_names.end() ? 0
                                                                      : found - kind_names.begin());
}

constexpr const char* tables =
    "CREATE TABLE sweep (format INTEGER NOT NULL, name TEXT NOT NULL, scenario TEXT NOT NULL,"
    " version TEXT NOT NULL, plan_hash TEXT NOT NULL, finished INTEGER NOT NULL);"
    "CREATE TABLE runs (cell INTEGER NOT NULL, number INTEGER NOT NULL, seed INTEGER NOT NULL,"
    " digest TEXT, error TEXT, wall_seconds REAL NOT NULL, PRIMARY KEY (cell, number))"
    " WITHOUT ROWID;"
    "CREATE TABLE measures (cell INTEGER NOT NULL, number INTEGER NOT NULL, measure TEXT NOT NULL,"
    " value REAL NOT NULL, PRIMARY KEY (cell, number, measure)) WITHOUT ROWID;"
    "CREATE TABLE measure_kinds (measure TEXT PRIMARY KEY NOT NULL, kind TEXT NOT NULL)"
    " WITHOUT ROWID;"
    "CREATE TABLE statistics (cell INTEGER NOT NULL, measure TEXT NOT NULL, n INTEGER NOT NULL,"
    " mean REAL, low REAL, high REAL, PRIMARY KEY (cell, measure)) WITHOUT ROWID;";

/// Some releases do not write these tables; their files get them when they are opened.
constexpr const char* later_tables =
    "CREATE TABLE IF NOT EXISTS differences (cell INTEGER NOT NULL, baseline INTEGER NOT NULL,"
    " measure TEXT NOT NULL, n INTEGER NOT NULL, mean REAL, low REAL, high REAL,"
    " PRIMARY KEY (cell, measure)) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS plan (name TEXT PRIMARY KEY NOT NULL, value TEXT NOT NULL)"
    " WITHOUT ROWID;";

/// The finished runs of a release that did not compare them must not pass for runs that were as
/// asked. So their file does not get these tables.
constexpr const char* remark_tables =
    "CREATE TABLE deviations (cell INTEGER NOT NULL, number INTEGER NOT NULL,"
    " position INTEGER NOT NULL, kind TEXT NOT NULL, asked REAL, happened REAL,"
    " warning TEXT NOT NULL, PRIMARY KEY (cell, number, position)) WITHOUT ROWID;"
    "CREATE TABLE no_theory (cell INTEGER NOT NULL, number INTEGER NOT NULL,"
    " reason TEXT NOT NULL, PRIMARY KEY (cell, number)) WITHOUT ROWID;";

void bind_or_null(sqlite::Statement& statement, const std::string& text) {
    if (text.empty()) {
        statement.bind_null();
    } else {
        statement.bind(std::string_view{text});
    }
}

}  // namespace

std::vector<KnownMeasure> measures_in(sqlite::Database& database) {
    std::vector<KnownMeasure> known;
    auto rows = database.prepare("SELECT measure, kind FROM measure_kinds ORDER BY measure");
    while (rows.step()) known.push_back({rows.text(0), kind_from(rows.text(1))});
    return known;
}

ResultFile::ResultFile(sqlite::Database database, const Plan& plan, const SweepIdentity& identity)
    : database_(std::move(database)), plan_(&plan) {
    // As in the store of runs, nothing waits for the disk.
    database_.run("PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; BEGIN");
    if (!has_table(database_, "sweep")) create(identity);
    database_.run(later_tables);
    auto add_fact = database_.prepare("INSERT OR REPLACE INTO plan VALUES (?, ?)");
    for (const auto& [name, value] : identity.facts) add_fact.bind(name).bind(value).run();
    database_.run("COMMIT");
    add_run_ = database_.prepare("INSERT INTO runs VALUES (?, ?, ?, ?, ?, ?)");
    add_measure_ = database_.prepare("INSERT INTO measures VALUES (?, ?, ?, ?)");
    add_kind_ = database_.prepare("INSERT INTO measure_kinds VALUES (?, ?)");
}

void ResultFile::create(const SweepIdentity& identity) {
    database_.run(tables);
    database_.run(remark_tables);
    std::string columns = "cell INTEGER PRIMARY KEY";
    std::string placeholders = "?";
    for (const std::string& key : plan_->keys) {
        columns += ", " + sqlite::quoted_name(key);
        placeholders += ", ?";
    }
    database_.run(fmt::format("CREATE TABLE cells ({})", columns));
    auto add_cell = database_.prepare(fmt::format("INSERT INTO cells VALUES ({})", placeholders));
    for (std::size_t cell = 0; cell < plan_->cells.size(); ++cell) {
        add_cell.bind(static_cast<std::int64_t>(cell));
        for (const KeyValue& value : plan_->cells[cell]) {
            if (value.is_set) {
                std::visit([&](const auto& stored) { add_cell.bind(stored); }, value.stored);
            } else {
                add_cell.bind_null();
            }
        }
        add_cell.run();
    }
    database_.prepare("INSERT INTO sweep VALUES (?, ?, ?, ?, ?, 0)")
        .bind(result_format)
        .bind(plan_->name)
        .bind(plan_->scenario)
        .bind(identity.version)
        .bind(to_hex(identity.plan_hash.view()))
        .run();
}

bool ResultFile::has_all_runs_of(const std::string& path) {
    database_.prepare("ATTACH ? AS other").bind(std::string_view{path}).run();
    // The time on the clock tells a stored run from any other, even from one with the same digest.
    const bool lacks_one = database_
                               .prepare(
                                   "SELECT seed, digest, wall_seconds FROM other.runs EXCEPT"
                                   " SELECT seed, digest, wall_seconds FROM main.runs")
                               .step();
    database_.run("DETACH other");
    return !lacks_one && !database_.failed();
}

void ResultFile::add(Job job, const RunResult& result, std::optional<std::uint32_t> closed_at) {
    database_.run("SAVEPOINT run");
    add_run_->bind(std::int64_t{job.cell})
        .bind(std::int64_t{job.number})
        .bind(plan_->seed_of(job.number));
    bind_or_null(*add_run_, result.digest);
    bind_or_null(*add_run_, result.error);
    add_run_->bind(result.wall_seconds).run();
    for (const report::Measure& measure : result.measures) {
        add_measure_->bind(std::int64_t{job.cell}).bind(std::int64_t{job.number});
        add_measure_->bind(std::string_view{measure.name}).bind(measure.value).run();
        if (kinds_.insert(measure.name).second)
            add_kind_->bind(std::string_view{measure.name}).bind(name_of(measure.kind)).run();
    }
    add_remarks(job, result);
    if (closed_at) {
        for (const char* table : {"runs", "measures", "deviations", "no_theory"}) {
            database_.run(fmt::format("DELETE FROM {} WHERE cell = {} AND number >= {}", table,
                                      job.cell, *closed_at));
        }
    }
    database_.run("RELEASE run");
}

void ResultFile::add_remarks(Job job, const RunResult& result) {
    std::int64_t position = 0;
    for (const sim::Deviation& each : result.deviations) {
        auto row = database_.prepare("INSERT INTO deviations VALUES (?, ?, ?, ?, ?, ?, ?)");
        row.bind(std::int64_t{job.cell}).bind(std::int64_t{job.number}).bind(position++);
        row.bind(to_text(each.kind)).bind(each.asked).bind(each.happened);
        row.bind(std::string_view{each.warning}).run();
    }
    if (result.no_theory.empty()) return;
    auto row = database_.prepare("INSERT INTO no_theory VALUES (?, ?, ?)");
    row.bind(std::int64_t{job.cell}).bind(std::int64_t{job.number});
    row.bind(std::string_view{result.no_theory}).run();
}

std::vector<KnownMeasure> ResultFile::measures() {
    std::vector<KnownMeasure> known = measures_in(database_);
    if (plan_->measures.empty()) return known;
    std::vector<KnownMeasure> chosen;
    for (const std::string& name : plan_->measures) {
        const auto found = std::ranges::find(known, name, &KnownMeasure::name);
        const auto kind = report::look_up_measure(name).is_count ? report::MeasureKind::count
                                                                 : report::MeasureKind::number;
        chosen.push_back(found == known.end() ? KnownMeasure{name, kind} : *found);
    }
    return chosen;
}

void ResultFile::finish() {
    database_.run("BEGIN");
    database_.run("DELETE FROM measure_kinds WHERE measure NOT IN (SELECT measure FROM measures)");
    database_.run("DELETE FROM statistics; DELETE FROM differences");
    make_statistics(database_, *plan_, measures());
    make_view();
    database_.run("UPDATE sweep SET finished = 1");
    database_.run("COMMIT");
    add_run_.reset();
    add_measure_.reset();
    add_kind_.reset();
    database_.run("PRAGMA journal_mode = DELETE");
}

void ResultFile::make_view() {
    std::string columns = "runs.cell, runs.number, runs.seed";
    for (const std::string& key : plan_->keys) columns += ", cells." + sqlite::quoted_name(key);
    columns += ", runs.error, runs.digest";
    const bool has_models = std::ranges::find(plan_->keys, "model") != plan_->keys.end();
    const std::string or_zero = fmt::format(" WHEN runs.error IS NULL{} THEN 0",
                                            has_models ? " AND cells.model IS NOT 'relay'" : "");
    for (const auto& [name, kind] : measures()) {
        std::string literal;
        for (const char letter : name) literal += letter == '\'' ? "''" : std::string{letter};
        const bool is_count = kind == report::MeasureKind::count;
        columns +=
            fmt::format(", max(CASE WHEN measures.measure = '{}' THEN measures.value{} END) AS {}",
                        literal, is_count ? or_zero : "", sqlite::quoted_name(name));
    }
    database_.run("DROP VIEW IF EXISTS results");
    database_.run(
        fmt::format("CREATE VIEW results AS SELECT {} FROM runs JOIN cells USING (cell) LEFT JOIN "
                    "measures USING (cell, number) GROUP BY runs.cell, runs.number",
                    columns));
}

}  // namespace bezant::sweep
