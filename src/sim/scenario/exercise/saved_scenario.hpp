// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "sim/scenario/scenario_source.hpp"

namespace bezant::sim {

/// Returns one scenario file that repeats this run in any folder, and gives no new warning. It has
/// the names, the network and all other files inside. A small network without latencies becomes a
/// table [neighbours], and participants are called by their names. Fails if the text would be
/// beyond the size of a scenario.
[[nodiscard]] Result<std::string> saved_scenario(const LoadedScenario& loaded);

}  // namespace bezant::sim
