// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/result.hpp"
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
    /// Creates the file, or opens it to continue the same sweep or to add seeds. A file that is
    /// refused is not changed. The plan must outlive this object.
    [[nodiscard]] static Result<ResultFile> open(const std::string& path, const Plan& plan,
                                                 const SweepIdentity& identity);

    /// The version of the program that the runs are from. If it is not this program's, the sweep is
    /// finished, and no run may be added.
    [[nodiscard]] const std::string& version() const { return version_; }

    /// Visits all stored runs, in the order of cells and numbers. Each result has only the error
    /// and the measure with this name, if the run has them, and after a share the measure that
    /// counts its cases.
    void for_each_run(const std::string& measure,
                      const std::function<void(Job, const RunResult&)>& visit);

    /// Stores a run. If `closed_at` is set, removes the runs of its cell from that number on.
    void add(Job job, const RunResult& result, std::optional<std::uint32_t> closed_at);

    /// Must be called after the last run. Computes the statistics, creates the view, and removes
    /// SQLite's additional files.
    void finish();

    /// The measures, in the order of the plan, or by name if the plan keeps all.
    [[nodiscard]] std::vector<KnownMeasure> measures();
    [[nodiscard]] sqlite::Database& database() { return database_; }
    /// The reason for the first failure; empty if there was none.
    [[nodiscard]] const std::string& error() const { return database_.error(); }

private:
    ResultFile(sqlite::Database database, const Plan& plan);

    [[nodiscard]] Result<void> check(const std::string& path, const SweepIdentity& identity);
    void prepare_to_write(const SweepIdentity& identity, bool is_new);
    void create(const SweepIdentity& identity);
    void reopen(const SweepIdentity& identity);
    void add_remarks(Job job, const RunResult& result);
    void make_view();

    sqlite::Database database_;
    const Plan* plan_;
    std::string version_;
    bool adds_seeds_ = false;
    std::set<std::string, std::less<>> stored_measures_;  ///< empty: all
    std::optional<sqlite::Statement> add_run_;
    std::optional<sqlite::Statement> add_measure_;
    std::optional<sqlite::Statement> add_kind_;
};

}  // namespace bezant::sweep
