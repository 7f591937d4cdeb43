// SPDX-License-Identifier: Apache-2.0
// The values of a built-in scenario yield to what its user sets on top of it.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario.hpp"
#include "sim/scenario/inherited_limits.hpp"

namespace bezant::sim {

/// Drops the keys that would override or forbid a flagged one, and gives an attack of signers the
/// signers that it needs. Adds a remark for each value that it chooses.
void drop_displaced_keys(Scenario& scenario, const IsFlagged& is_flagged,
                         std::vector<std::string>& remarks);

/// Gives `attack.confirmations` and `finality.confirmations` one value, unless the user has given
/// both, or the attack has no victim that waits for them.
void join_confirmations(Scenario& scenario, const IsFlagged& is_given);

/// Drops the latency and the bandwidth of the scenario's links, unless they are flagged. For a
/// user's network whose regions give these values.
void drop_inherited_links(Scenario& scenario, const IsFlagged& is_flagged);

}  // namespace bezant::sim
