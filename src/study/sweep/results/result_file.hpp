// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "study/sweep/cell_statistics.hpp"
#include "study/sweep/plan.hpp"
#include "study/sweep/run.hpp"
#include "study/sweep/sweep_identity.hpp"
#include "system/sqlite/database.hpp"

namespace bezant::sweep {

/// Returns the measures that the runs of a result file have, by name.
[[nodiscard]] std::vector<KnownMeasure> measures_in(sqlite::Database& database);

/// The results of a sweep in an SQLite file (docs/sweeps.md). Each run is stored completely or not
/// at all.
class ResultFile {
public:
    /// The database must be empty, or hold the finished sweep of this plan, to which no run may be
    /// added. The plan must outlive this object.
    ResultFile(sqlite::Database database, const Plan& plan, const SweepIdentity& identity);

    /// Whether each run of another result file is in this one, too.
    [[nodiscard]] bool has_all_runs_of(const std::string& path);

    /// Stores a run. If `closed_at` is set, removes the runs of its cell from that number on.
    void add(Job job, const RunResult& result, std::optional<std::uint32_t> closed_at);

    /// Must be called after the last run. Computes the statistics, creates the view, and removes
    /// SQLite's additional files.
    void finish();

    /// The measures, in the order of the plan, or by name if the plan names none.
    [[nodiscard]] std::vector<KnownMeasure> measures();
    [[nodiscard]] sqlite::Database& database() { return database_; }
    /// The reason for the first failure; empty if there was none.
    [[nodiscard]] const std::string& error() const { return database_.error(); }

private:
    void create(const SweepIdentity& identity);
    void add_remarks(Job job, const RunResult& result);
    void make_view();

    sqlite::Database database_;
    const Plan* plan_;
    std::set<std::string> kinds_;  ///< the measures in the table `measure_kinds`
    std::optional<sqlite::Statement> add_run_;
    std::optional<sqlite::Statement> add_measure_;
    std::optional<sqlite::Statement> add_kind_;
};

}  // namespace bezant::sweep
