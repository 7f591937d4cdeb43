// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "study/sweep/jobs.hpp"
#include "study/sweep/results/result_file.hpp"
#include "study/sweep/results/run_store.hpp"
#include "study/sweep/schedule.hpp"

namespace bezant::sweep {

/// The progress of a sweep.
struct Progress {
    std::uint64_t runs = 0;  ///< runs that are done and count, including those of earlier starts
    std::uint64_t runs_total = 0;  ///< maximum number of runs; it decreases when cells end early
    std::uint64_t runs_here = 0;   ///< runs that were done since this start
};

/// Reports progress. It is called by one thread at a time.
using ProgressReport = std::function<void(const Progress&)>;

/// What the runs of each cell are made from, by cell.
struct CellInputs {
    std::vector<Hash256> sources;  ///< hashes of the texts that were read
    std::vector<Hash256> keys;     ///< in the store of runs
};

/// Gives out the runs that are not in the store yet. It puts each finished run into the store, and
/// each that the plan needs into the result file.
class Coordinator final : public Jobs {
public:
    /// Fills the result file, which must have no runs, from the store. All arguments must outlive
    /// the coordinator.
    Coordinator(const Plan& plan, const CellInputs& inputs, RunStore& store, ResultFile& file,
                const ProgressReport& report);

    [[nodiscard]] std::optional<Job> exchange(unsigned worker,
                                              std::optional<FinishedJob> finished) override;

    /// Gives out no more runs.
    void end();
    /// Whether a run was read from other texts than at the start of the sweep, because a file was
    /// changed. No more runs are given out then.
    [[nodiscard]] bool has_seen_changes();
    /// How many runs the result file has got from the store.
    [[nodiscard]] std::uint64_t runs_reused() const { return runs_reused_; }

private:
    void take(const FinishedJob& finished);
    bool count(Job job, const RunResult& result);
    [[nodiscard]] Schedule::Watched watched_of(const RunResult& result) const;

    const Plan& plan_;
    const CellInputs& inputs_;
    RunStore& store_;
    ResultFile& file_;
    const ProgressReport& report_;
    std::mutex mutex_;
    Schedule schedule_;
    std::string watched_;  ///< the measure that decides when a cell ends early
    bool is_ended_ = false;
    bool has_seen_changes_ = false;
    std::uint64_t runs_here_ = 0;
    std::uint64_t runs_reused_ = 0;
};

}  // namespace bezant::sweep
