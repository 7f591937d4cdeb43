// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/jobs.hpp"

#include <atomic>
#include <utility>

#include "study/sweep/parallel.hpp"

namespace bezant::sweep {

namespace {

std::optional<RunResult> run_job(Job job, const Plan& plan, const Preparation& prepare) {
    const auto run = prepare(plan, job.cell, plan.seed_of(job.number));
    if (run) return result_of(*run);
    if (run.error().kind == ErrorKind::interrupted) return std::nullopt;
    RunResult result;
    result.error = run.error().message();
    return result;
}

}  // namespace

bool run_jobs(Jobs& jobs, const Plan& plan, const Preparation& prepare, unsigned threads) {
    std::atomic<bool> is_interrupted = false;
    on_threads(threads, [&](unsigned worker) {
        std::optional<Job> job = jobs.exchange(worker, {});
        while (job && !is_interrupted) {
            if (auto result = run_job(*job, plan, prepare)) {
                job = jobs.exchange(worker, FinishedJob{*job, *std::move(result)});
            } else {
                is_interrupted = true;
            }
        }
    });
    return !is_interrupted;
}

}  // namespace bezant::sweep
