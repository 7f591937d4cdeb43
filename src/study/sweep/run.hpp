// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/crypto/hash.hpp"
#include "sim/scenario.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "sim/topology/region_model.hpp"
#include "sim/topology/topology.hpp"
#include "sim/world.hpp"
#include "study/report/measures.hpp"
#include "study/report/models/model_run.hpp"
#include "study/sweep/plan.hpp"

namespace bezant::sweep {

/// The result of a run. It has either an error or a digest.
struct RunResult {
    std::string digest;
    std::string error;  ///< which check failed, and why
    double wall_seconds = 0;
    std::vector<report::Measure> measures;
    Hash256 source;  ///< `PreparedRun::source`; zero if the run could not be prepared
    std::vector<sim::Deviation> deviations{};
    std::string no_theory{};  ///< the assumption of its attack's theory that did not hold, if any
};

/// A scenario with its network, ready to run.
struct PreparedRun {
    sim::Scenario scenario;
    sim::Topology topology;
    Hash256 source;                     ///< a hash of the texts that the scenario was read from
    std::vector<sim::IdleKey> idle{};   ///< keys that the user set and that change nothing
    std::vector<std::string> doubts{};  ///< other warnings
    /// If set, it does the run. It returns nothing to interrupt the sweep.
    std::function<std::optional<RunResult>()> runner{};
};

/// Reads the plan's scenario, applies the settings of a cell, and builds its network. Several
/// threads call it concurrently. The caller of the sweep provides it, because this layer does not
/// read files. An error of the kind `interrupted` interrupts the sweep.
using Preparation =
    std::function<Result<PreparedRun>(const Plan& plan, std::uint32_t cell, std::int64_t seed)>;

/// Returns the scenario and the settings of a run.
[[nodiscard]] sim::ScenarioChoice choice_of(const Plan& plan, std::uint32_t cell,
                                            std::int64_t seed);
[[nodiscard]] PreparedRun prepared_run_of(sim::LoadedScenario loaded);

/// Runs the simulation to its end. Returns nothing if its runner was interrupted.
[[nodiscard]] std::optional<RunResult> result_of(const PreparedRun& run);
/// Returns the digest and the measures of a run that is over, or its error.
[[nodiscard]] RunResult result_of(const report::ModelRun& run, const report::RunOutcome& outcome);

}  // namespace bezant::sweep
