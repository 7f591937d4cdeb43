// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/run.hpp"

#include <fmt/format.h>

#include <chrono>

#include "sim/relay/relay_world.hpp"

namespace bezant::sweep {

namespace {

Result<sim::Summary, sim::RunFailure> summary_of(const PreparedRun& run) {
    return sim::World{run.scenario, run.topology.graph}.run();
}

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

void run_chain(const PreparedRun& run, RunResult& result) {
    const auto summary = summary_of(run);
    result.error = summary ? error_of(*summary) : error_of(summary.error());
    if (!result.error.empty()) return;
    result.digest = summary->digest;
    result.measures = report::measures_of(*summary);
}

void run_relay(const PreparedRun& run, RunResult& result) {
    const auto summary = sim::RelayWorld{run.scenario, run.topology, run.regions.value()}.run();
    if (!summary) {
        result.error = error_of(summary.error());
        return;
    }
    result.digest = summary->digest;
    result.measures = report::measures_of(*summary);
}

}  // namespace

RunResult result_of(const PreparedRun& run) {
    const auto started = std::chrono::steady_clock::now();
    RunResult result;
    result.source = run.source;
    if (run.scenario.model == sim::Model::relay) {
        run_relay(run, result);
    } else {
        run_chain(run, result);
    }
    result.wall_seconds =
        std::chrono::duration<double>(std::chrono::steady_clock::now() - started).count();
    return result;
}

}  // namespace bezant::sweep
