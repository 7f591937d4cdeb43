// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string_view>

#include "core/base/result.hpp"
#include "sim/topology/link_attributes.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// Longer texts are refused unread.
constexpr std::size_t graphml_bytes_max = std::size_t{1} << 30U;

/// Reads a network in GraphML (graphml.graphdrawing.org, version 1.0), as NetworkX, Gephi, yEd and
/// others write it, in any encoding that XML can declare and that this system knows.
///
/// - Nodes become participants in order of appearance. Their labels are what `label`, a yEd label
///   or `name` says, or else their ids. If the ids are exactly the numbers 0 to n-1, they become
///   the participants' numbers.
/// - The attr.name of a key gives its meaning for edges, as LinkAttributes says, and for nodes
///   whether it is the hash rate. A key's default counts where these have no value. Other data is
///   skipped.
/// - A directed edge is a link both ways. Edges are merged and dropped as LabelledGraph says.
/// - Hyperedges, ports, nested graphs and more than one graph are refused. So is a document type
///   declaration, and with it every entity except the five that XML predefines. So no text can
///   expand.
///
/// The error names the line. The function does not check whether the network is connected;
/// check_connected does. Takes time and memory in proportion to the text (time: and the logarithm
/// of its edges). An `encoding` counts instead of the one that the text declares.
[[nodiscard]] Result<Topology, TopologyError> topology_from_graphml(
    std::string_view text, const ReadingOptions& options = {}, const char* encoding = nullptr);

}  // namespace bezant::sim
