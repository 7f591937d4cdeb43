// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>

#include "core/text/json.hpp"
#include "sim/faults/run_failure.hpp"
#include "sim/observed_world.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"
#include "sim/summary.hpp"
#include "sim/topology/graph.hpp"
#include "study/report/document/run_document.hpp"
#include "study/report/people.hpp"

namespace bezant::web {

// Parts of a run's recording, as page/src/protocol.ts describes them.

/// The value of the member `world`.
[[nodiscard]] json::object world_in_json(const sim::ObservedWorld& world, const sim::Graph& graph,
                                         const report::People& people);

/// The names of the attacks that a scenario can have in place of its own. One that is made for an
/// attack can have only that.
[[nodiscard]] json::array possible_attacks_in_json(sim::Scenario scenario);

/// The page's `Settings`: the keys of a scenario as it was chosen, and as its world runs it.
[[nodiscard]] json::object settings_in_json(const sim::Scenario& chosen, const sim::Scenario& run,
                                            const sim::ParticipantLookup& names);

/// An object with the member `result`.
[[nodiscard]] json::object result_in_json(const sim::Summary& summary,
                                          std::span<const report::Chart> charts,
                                          const report::People& people,
                                          const report::RunSource& source);

/// An object with the member `failure` of a run that is too long for a recording.
[[nodiscard]] json::object overlong_run_in_json();
[[nodiscard]] json::object failure_in_json(const Error& reason);
/// An object with the member `failure` of a run that failed a check.
[[nodiscard]] json::object failure_in_json(const sim::RunFailure& failure,
                                           const report::People& people);

}  // namespace bezant::web
