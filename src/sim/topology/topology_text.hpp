// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "core/base/result.hpp"
#include "sim/topology/link_attributes.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// Reads a network in UTF-8, or with a byte order mark. A text whose first character after blanks
/// is '<' is GraphML; any other is an edge list or an adjacency list, as docs/networks.md says.
/// Other formats of networks are refused by name, and so is a network that is not connected, unless
/// the options keep its largest part. Errors and costs are those of topology_from_graphml,
/// topology_from_edge_list, topology_from_adjacency and check_connected.
[[nodiscard]] Result<Topology, TopologyError> topology_from_text(
    std::string_view text, const ReadingOptions& options = {});

}  // namespace bezant::sim
