// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "core/base/result.hpp"
#include "core/crypto/hash.hpp"
#include "study/sweep/plan.hpp"
#include "system/sqlite/database.hpp"

namespace bezant::sweep {

/// The version of the format of results.sqlite.
inline constexpr std::int64_t result_format = 1;

/// The rows of the table `plan` (docs/sweeps.md): values by their names.
using PlanFacts = std::map<std::string, std::string>;

/// What a result file of any release says about its sweep.
struct StoredSweep {
    /// Has only name, description, scenario, keys, cells and figure.
    Plan plan;
    std::string version;  ///< of the program that did the runs
    Hash256 plan_hash;
    bool is_finished = false;
    double wall_seconds = 0;  ///< of all runs together
    PlanFacts facts;          ///< empty if the file has no table `plan`

    /// Returns the fact with this name, or an empty text.
    [[nodiscard]] std::string fact(const std::string& name) const;
};

/// Whether the database has a table with this name that holds rows itself. A view does not count,
/// because reading it may never end.
[[nodiscard]] bool has_table(sqlite::Database& database, std::string_view name);

/// Reads what the file at `path` says about its sweep, and checks that all its rows belong to one
/// of its cells. If the database itself fails, its `error` has the reason.
[[nodiscard]] Result<StoredSweep> read_stored_sweep(sqlite::Database& database,
                                                    const std::string& path);

}  // namespace bezant::sweep
