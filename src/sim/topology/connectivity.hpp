// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "sim/topology/graph.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// Returns the connected components of a graph. The members of each are in ascending order, and the
/// components are ordered by their first member. Takes O(participants + edges).
[[nodiscard]] std::vector<std::vector<NodeIndex>> components(const Graph& graph);

/// Refuses a network that is not connected, or that has no participants. The error says how many
/// components there are, how large they are, and names some members of each, by label if there are
/// labels.
[[nodiscard]] Result<void, TopologyError> check_connected(const Graph& graph,
                                                          std::span<const std::string> labels = {});

}  // namespace bezant::sim
