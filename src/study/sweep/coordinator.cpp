// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/coordinator.hpp"

#include <algorithm>
#include <unordered_map>

namespace bezant::sweep {

Coordinator::Coordinator(const Plan& plan, const CellInputs& inputs, RunStore& store,
                         ResultFile& file, const ProgressReport& report)
    : plan_(plan),
      inputs_(inputs),
      store_(store),
      file_(file),
      report_(report),
      schedule_(plan),
      watched_(plan.stop ? plan.stop->measure : "") {
    std::unordered_map<std::int64_t, std::uint32_t> numbers;
    for (std::uint32_t number = 0; number < plan.seeds; ++number)
        numbers[plan.seed_of(number)] = number;
    file_.database().run("BEGIN");
    for (std::uint32_t cell = 0; cell < plan.cells.size(); ++cell) {
        store_.for_each_run(inputs.keys[cell], [&](std::int64_t seed, const RunResult& result) {
            if (const auto found = numbers.find(seed); found != numbers.end())
                count({cell, found->second}, result);
        });
    }
    file_.database().run("COMMIT");
    runs_reused_ = schedule_.done();
}

/// The measure that decides when a cell ends, if the run has it. A count that is missing is 0.
Schedule::Watched Coordinator::watched_of(const RunResult& result) const {
    if (!plan_.stop || !result.error.empty()) return std::nullopt;
    const auto found = std::ranges::find(result.measures, watched_, &report::Measure::name);
    if (found != result.measures.end()) {
        const report::MeasureLaw law = report::law_of(watched_, found->kind);
        const auto whole = std::ranges::find(result.measures, law.whole, &report::Measure::name);
        return Schedule::WatchedValue{
            law.kind,
            {found->value,
             whole == result.measures.end() ? std::nullopt : std::optional{whole->value}}};
    }
    if (!report::look_up_measure(watched_).is_count) return std::nullopt;
    return Schedule::WatchedValue{report::law_of(watched_, report::MeasureKind::count).kind, {}};
}

std::optional<Job> Coordinator::exchange(unsigned /*worker*/, std::optional<FinishedJob> finished) {
    const std::scoped_lock lock{mutex_};
    if (finished) take(*finished);
    if (is_ended_ || !file_.error().empty() || !store_.state()) return std::nullopt;
    return schedule_.next();
}

void Coordinator::take(const FinishedJob& finished) {
    const auto& [job, result] = finished;
    if (!result.source.is_zero() && result.source != inputs_.sources[job.cell]) {
        has_seen_changes_ = true;
        is_ended_ = true;
        return;
    }
    // A run that could not be prepared is tried again by the next sweep: a file may be back.
    if (!result.source.is_zero())
        store_.add(inputs_.keys[job.cell], plan_.seed_of(job.number), result);
    if (!count(job, result)) return;
    ++runs_here_;
    if (report_) report_({schedule_.done(), schedule_.total(), runs_here_});
}

/// Adds a run to the results. Returns false if its cell has ended before it.
bool Coordinator::count(Job job, const RunResult& result) {
    const auto [counts, closed_at] = schedule_.finish(job, watched_of(result));
    if (!counts && !closed_at) return false;
    file_.add(job, result, closed_at);
    return true;
}

void Coordinator::end() {
    const std::scoped_lock lock{mutex_};
    is_ended_ = true;
}

bool Coordinator::has_seen_changes() {
    const std::scoped_lock lock{mutex_};
    return has_seen_changes_;
}

}  // namespace bezant::sweep
