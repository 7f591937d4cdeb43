// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "sim/topology/graph.hpp"

namespace bezant::report {

/// A tree of shortest paths in a network, and the links that are not in it.
struct SpanningTree {
    sim::NodeIndex root = 0;
    std::vector<std::vector<sim::NodeIndex>> children;  ///< of each participant, ascending
    std::vector<sim::Edge> other_links;                 ///< ascending
};

/// Finds the tree by breadth-first search from a root. Of equally near parents, the one with the
/// lowest number gets the child. The graph must be connected.
[[nodiscard]] SpanningTree spanning_tree(const sim::Graph& graph, sim::NodeIndex root);

}  // namespace bezant::report
