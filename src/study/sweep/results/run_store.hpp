// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "core/base/result.hpp"
#include "study/sweep/run.hpp"
#include "system/sqlite/database.hpp"

namespace bezant::sweep {

/// All runs that were ever done in a folder, with all their measures. A run is found by its seed
/// and by `key_of_cell`. That key covers the program's version, so no version reads the bytes of
/// another, and they need no stable format. What users keep is in the result files.
class RunStore {
public:
    /// Opens or creates the file, and locks it against other sweeps.
    [[nodiscard]] static Result<RunStore> open(const std::string& path);

    /// Visits the runs of a cell that are intact, in the order of their seeds.
    void for_each_run(const Hash256& cell,
                      const std::function<void(std::int64_t seed, const RunResult&)>& visit);
    void add(const Hash256& cell, std::int64_t seed, const RunResult& result);

    /// The first failure, if there was one.
    [[nodiscard]] Result<void> state() const;

private:
    RunStore(sqlite::Database database, std::string path);

    sqlite::Database database_;
    std::string path_;
};

/// Hashes all that the runs of a cell depend on, apart from their seeds: the version, the files
/// that were read, and the scenario with all settings applied. So the key is the same however a
/// plan spells or orders its settings, unless that changes the scenario. `run` is any of the
/// cell's.
[[nodiscard]] Hash256 key_of_cell(const PreparedRun& run, const std::string& version);

}  // namespace bezant::sweep
