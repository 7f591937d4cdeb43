// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/scenario/scenario_source.hpp"

namespace bezant::sim {

/// Adds doubts about values of a valid scenario that will not do what their user expects. The
/// network is not yet resolved. `is_size_inherited` tells that no user has set the size of blocks.
void doubt_values(LoadedScenario& loaded, bool is_size_inherited);

}  // namespace bezant::sim
