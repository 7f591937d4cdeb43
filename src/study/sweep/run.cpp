// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/run.hpp"

#include <fmt/format.h>

#include <chrono>
#include <utility>

#include "sim/relay/relay_world.hpp"

namespace bezant::sweep {

namespace {

/// The error of a run that ended but left the participants or the ledger in a wrong state; empty if
/// there is none.
std::string error_of(const sim::Summary& summary) {
    if (summary.agreement.tips != 1)
        return fmt::format("agreement: {} different best blocks", summary.agreement.tips);
    if (!summary.ledger.balanced) return "supply: issued, balances and coins are not equal";
    return {};
}

std::string error_of(const sim::RunFailure& failure) {
    return fmt::format("{}: {}", failure.check, failure.detail);
}

std::string error_of(const sim::RelaySummary& /*summary*/) { return {}; }

template <class Summary>
RunResult judged(const Result<Summary, sim::RunFailure>& summary) {
    RunResult result;
    result.error = summary ? error_of(*summary) : error_of(summary.error());
    if (!result.error.empty()) return result;
    result.digest = summary->digest;
    result.measures = report::measures_of(*summary);
    return result;
}

std::optional<RunResult> run_to_end(const PreparedRun& run) {
    if (run.runner) return run.runner();
    if (run.scenario.model == sim::Model::relay)
        return result_of(sim::RelayWorld{run.scenario, run.topology, run.regions.value()}.run());
    return result_of(sim::World{run.scenario, run.topology.graph}.run());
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
    return {std::move(loaded.scenario),
            std::move(loaded.topology),
            std::move(loaded.regions),
            loaded.source,
            std::move(idle),
            std::move(doubts)};
}

RunResult result_of(const Result<sim::Summary, sim::RunFailure>& summary) {
    return judged(summary);
}

RunResult result_of(const Result<sim::RelaySummary, sim::RunFailure>& summary) {
    return judged(summary);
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
