// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "core/base/result.hpp"
#include "sim/topology/link_attributes.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// Reads rows without a header and without marks. "0 1 9" is a link with a latency in an edge list,
/// and two neighbours in an adjacency list.
///
/// The rows are an adjacency list if they cannot be an edge list, and each participant has one row.
/// They are refused if they can be both, or get a note if the adjacency list is far-fetched.
[[nodiscard]] Result<Topology, TopologyError> topology_from_bare_rows(
    std::string_view text, const ReadingOptions& options);

}  // namespace bezant::sim
