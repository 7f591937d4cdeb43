// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>

#include "core/text/json.hpp"
#include "sim/faults/run_failure.hpp"
#include "sim/observed_world.hpp"
#include "sim/summary.hpp"
#include "sim/topology/graph.hpp"
#include "study/report/document/run_document.hpp"
#include "study/report/people.hpp"

namespace bezant::web {

// Parts of a run's recording, as page/src/protocol.ts describes them.

/// The value of the member `world`.
[[nodiscard]] json::object world_in_json(const sim::ObservedWorld& world, const sim::Graph& graph,
                                         const report::People& people);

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
