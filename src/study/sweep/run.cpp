// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/run.hpp"

#include <fmt/format.h>

#include <chrono>
#include <utility>

namespace bezant::sweep {

namespace {

std::optional<RunResult> run_to_end(const PreparedRun& run) {
    if (run.runner) return run.runner();
    const auto model = report::make_run(run.scenario, run.topology);
    return result_of(*model, model->finish({}));
}

}  // namespace

sim::ScenarioChoice choice_of(const Plan& plan, std::uint32_t cell, std::int64_t seed) {
    sim::ScenarioChoice choice;
    choice.scenario = plan.scenario;
    choice.seed = std::to_string(seed);
    for (const auto& [key, value] : plan.settings_of(cell))
        choice.settings.push_back(fmt::format("{}={}", key, value));
    return choice;
}

PreparedRun prepared_run_of(sim::LoadedScenario loaded) {
    std::vector<sim::IdleKey> idle;
    for (const sim::IdleSetting& setting : std::exchange(loaded.idle, {}))
        idle.push_back(setting.what);
    std::vector<std::string> doubts = sim::warnings_of(loaded);
    doubts.insert(doubts.end(), loaded.remarks.begin(), loaded.remarks.end());
    return {std::move(loaded.scenario), std::move(loaded.topology),

            loaded.source, std::move(idle), std::move(doubts)};
}

RunResult result_of(const report::ModelRun& run, const report::RunOutcome& outcome) {
    RunResult result;
    result.error = outcome.error.with_names({});
    if (!result.error.empty()) return result;
    result.digest = outcome.digest;
    result.measures = run.measures();
    result.deviations = outcome.deviations;
    if (outcome.attack) result.no_theory = outcome.attack->no_theory.with_names({});
    return result;
}

std::optional<RunResult> result_of(const PreparedRun& run) {
    const auto started = std::chrono::steady_clock::now();
    auto result = run_to_end(run);
    if (!result) return result;
    result->source = run.source;
    result->wall_seconds =
        std::chrono::duration<double>(std::chrono::steady_clock::now() - started).count();
    return result;
}

}  // namespace bezant::sweep
