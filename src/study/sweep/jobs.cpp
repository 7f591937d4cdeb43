// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/jobs.hpp"

#include "study/sweep/parallel.hpp"

namespace bezant::sweep {

namespace {

RunResult run_job(Job job, const Plan& plan, const Preparation& prepare) {
    const auto run = prepare(plan, job.cell, plan.seed_of(job.number));
    if (run) return result_of(*run);
    RunResult result;
    result.error = run.error().message();
    return result;
}

}  // namespace

void run_jobs(Jobs& jobs, const Plan& plan, const Preparation& prepare, unsigned threads) {
    on_threads(threads, [&](unsigned worker) {
        std::optional<Job> job = jobs.exchange(worker, {});
        while (job) job = jobs.exchange(worker, FinishedJob{*job, run_job(*job, plan, prepare)});
    });
}

}  // namespace bezant::sweep
