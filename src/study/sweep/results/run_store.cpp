// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/results/run_store.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "sim/scenario_file.hpp"
#include "study/sweep/messages.hpp"

namespace bezant::sweep {

namespace {

/// SQLite does not notice a changed byte in a value.
Hash256 checksum_of(const Hash256& cell, std::int64_t seed, ByteView result) {
    return Sha256{}
        .update(cell.view())
        .update(as_bytes(fmt::format("{};", seed)))
        .update(result)
        .finish();
}

}  // namespace

RunStore::RunStore(sqlite::Database database, std::string path)
    : database_(std::move(database)), path_(std::move(path)) {}

Result<RunStore> RunStore::open(const std::string& path) {
    auto database = sqlite::Database::open(path);
    if (!database) {
        return unexpected(environment_error(
            fmt::format("cannot use {}: {}", path, database.error().what),
            "if another sweep uses this folder, wait for its end; if the file is damaged, delete "
            "it: that loses no results, but their runs are done again"));
    }
    // If the process is killed, no transaction is lost. If the power fails, the last ones may be;
    // their runs are then done again. Waiting for the disk would slow down short runs.
    database->run(
        "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;"
        "CREATE TABLE IF NOT EXISTS runs (cell BLOB NOT NULL, seed INTEGER NOT NULL,"
        " result BLOB NOT NULL, checksum BLOB NOT NULL, PRIMARY KEY (cell, seed))");
    RunStore store{*std::move(database), path};
    if (auto good = store.state(); !good) return unexpected(good.error());
    return store;
}

void RunStore::for_each_run(const Hash256& cell,
                            const std::function<void(std::int64_t, const RunResult&)>& visit) {
    auto rows =
        database_.prepare("SELECT seed, result, checksum FROM runs WHERE cell = ? ORDER BY seed");
    rows.bind_bytes(cell.view());
    while (rows.step()) {
        const Hash256 checksum = checksum_of(cell, rows.integer(0), rows.bytes(1));
        if (std::ranges::equal(checksum.view(), rows.bytes(2)))
            visit(rows.integer(0), run_result_from(rows.bytes(1)));
    }
}

void RunStore::add(const Hash256& cell, std::int64_t seed, const RunResult& result) {
    const Bytes bytes = to_bytes(result);
    const Hash256 checksum = checksum_of(cell, seed, bytes);
    auto row = database_.prepare("INSERT OR REPLACE INTO runs VALUES (?, ?, ?, ?)");
    row.bind_bytes(cell.view()).bind(seed).bind_bytes(bytes).bind_bytes(checksum.view()).run();
}

Result<void> RunStore::state() const {
    if (!database_.failed()) return {};
    return unexpected(environment_error(
        fmt::format("cannot use {}: {}", path_, database_.error()),
        database_.is_damaged() ? "delete it: that loses no results, but their runs are done again"
                               : "finished runs are kept: run the same command again to continue"));
}

Hash256 key_of_cell(const PreparedRun& run, const std::string& version) {
    sim::Scenario scenario = run.scenario;
    scenario.seed = 0;
    // The text of a scenario does not show that the user has unset a key.
    const std::set<std::string_view> given(scenario.keys_given.begin(), scenario.keys_given.end());
    const std::string text =
        fmt::format("{}\n{}\n{}", version, fmt::join(given, " "), sim::scenario_to_toml(scenario));
    return tagged_hasher("bezant/sweep/cell")
        .update(run.source.view())
        .update(as_bytes(text))
        .finish();
}

}  // namespace bezant::sweep
