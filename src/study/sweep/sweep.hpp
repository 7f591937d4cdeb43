// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "study/sweep/coordinator.hpp"
#include "study/sweep/message_port.hpp"
#include "study/sweep/plan.hpp"
#include "study/sweep/results/result_tables.hpp"
#include "study/sweep/run.hpp"
#include "study/sweep/sweep_identity.hpp"

namespace bezant::sweep {

/// Everything that a sweep needs.
struct Task {
    Plan plan;
    Preparation prepare;
    std::string folder;  ///< for the results; only the first process uses it
    std::string version;
    unsigned threads = 1;  ///< in each process
    ProgressReport report;
    /// Called before the first run with each doubt about a cell's scenario or network, and for each
    /// key that the user set and that changes nothing in any cell. It is also told where previous
    /// results are kept.
    std::function<void(const std::string&)> warn{};
    SweepSource source{};  ///< is stored with the results
};

/// The result of a sweep.
struct SweepResult {
    Hash256 plan_hash;
    Results results;
    std::string version;  ///< of the program that did the runs
    bool is_finished = true;
    std::uint64_t runs_reused = 0;  ///< that the folder had already
};

/// Does the runs that the folder's store lacks, and writes the result files of a fresh sweep. It
/// uses the threads of this process and, if `port` is not null, those of the other processes. This
/// process must be the first. No result is lost: previous ones move to the subfolder `earlier`,
/// unless the new ones include them. If another version has finished this very plan here, its
/// results stay, and nothing is run.
[[nodiscard]] Result<SweepResult> carry_out(const Task& task, MessagePort* port);

/// In the other processes: does runs for the first process until there are no more. The folder and
/// the report of the task are not used.
void help_first_process(const Task& task, MessagePort& port);

}  // namespace bezant::sweep
