// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>

#include "sim/faults/run_failure.hpp"
#include "sim/observed_world.hpp"
#include "sim/scenario/exercise/participant_lookup.hpp"
#include "sim/summary.hpp"
#include "sim/topology/graph.hpp"
#include "study/report/document/run_document.hpp"
#include "study/report/people.hpp"
#include "web/messages/choice.hpp"
#include "web/messages/run.hpp"

namespace bezant::web {

// What the page learns of a run's beginning and end.

[[nodiscard]] page::World world_of(const sim::ObservedWorld& world, const sim::Graph& graph,
                                   const report::People& people);

/// The names of the attacks that a scenario can have in place of its own. One that is made for an
/// attack can have only that.
[[nodiscard]] std::vector<std::string> possible_attacks(sim::Scenario scenario);

/// The keys of a scenario as it was chosen, and as its world runs it.
[[nodiscard]] page::Settings settings_of(const sim::Scenario& chosen, const sim::Scenario& run,
                                         const sim::ParticipantLookup& names);

[[nodiscard]] page::Result result_of(const sim::Summary& summary,
                                     std::span<const report::Chart> charts,
                                     const report::People& people, const report::RunSource& source);

/// The failure of a run that is too long for a recording.
[[nodiscard]] page::Failure overlong_run();
[[nodiscard]] page::Failure failed_check(const sim::RunFailure& failure,
                                         const report::People& people);

}  // namespace bezant::web
