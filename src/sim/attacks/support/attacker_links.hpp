// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/scenario.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::sim {

/// Links each attacker to the share `attack.connections` of the other participants, drawn at
/// random, and to no others. It gets more links if the network would fall apart otherwise, and at
/// least one. Links that were there before keep their traits. Does nothing if the share is not set.
void link_attacker(const Scenario& scenario, Graph& graph);

}  // namespace bezant::sim
