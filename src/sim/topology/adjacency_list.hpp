// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "sim/topology/link_attributes.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// A row of an adjacency list: a participant and its neighbours.
struct AdjacencyRow {
    std::string name;
    std::vector<std::string> neighbours;
    std::size_t line = 0;  ///< from 1; 0 if it is not known
};

/// Makes the network of an adjacency list. Participants are numbered in the order of the rows, and
/// those without a row follow. Names that are exactly the numbers 0 to n-1 keep their numbers.
///
/// A link goes both ways, and may be listed at one end or at both. A note names the links that are
/// listed at one end if most are listed at both. A neighbour that is repeated in a row, or that is
/// the participant itself, is dropped with a note.
///
/// Refuses a name with two rows, and a neighbour without a row that is probably misspelt. Does not
/// check whether the network is connected; check_connected does. Takes O(n log n) for n names.
[[nodiscard]] Result<Topology, TopologyError> topology_from_adjacency(
    std::span<const AdjacencyRow> rows, const ReadingOptions& options = {});

}  // namespace bezant::sim
