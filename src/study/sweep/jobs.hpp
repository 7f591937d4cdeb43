// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "study/sweep/plan.hpp"
#include "study/sweep/run.hpp"

namespace bezant::sweep {

/// A run that is finished, with its result.
struct FinishedJob {
    Job job;
    RunResult result;
};

/// Gives runs to workers and receives the results. Several threads call it concurrently.
class Jobs {
public:
    Jobs() = default;
    virtual ~Jobs() = default;
    Jobs(const Jobs&) = delete;
    Jobs& operator=(const Jobs&) = delete;

    /// Receives the run that this worker has finished, if any, and returns its next one. Returns
    /// nothing if there are no more runs; the worker must not ask again after that. The workers of
    /// a process are numbered from 0.
    [[nodiscard]] virtual std::optional<Job> exchange(unsigned worker,
                                                      std::optional<FinishedJob> finished) = 0;
};

/// Runs jobs on this number of threads until there are no more. Returns false if one was
/// interrupted.
bool run_jobs(Jobs& jobs, const Plan& plan, const Preparation& prepare, unsigned threads);

}  // namespace bezant::sweep
