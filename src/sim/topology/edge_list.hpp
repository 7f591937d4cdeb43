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
constexpr std::size_t edge_list_bytes_max = std::size_t{1} << 30U;

/// Reads a network in UTF-8 written as a list of edges, one a line:
///
///     # a comment, to the end of the line
///     FROM TO [LATENCY_MS [BANDWIDTH_BPS]]
///
/// Fields are separated as TextRows says. Participants are whole numbers, which keep their order;
/// or names, if the first edge begins with words or most of the first edges have no numbers. An
/// edge goes both ways, and latency is one way. Edges are merged and dropped as LabelledGraph says.
///
/// The first row may have titles. Then columns count by their titles: those of the ends, such as
/// "source" and "target", and those that LinkAttributes knows. An index column is skipped, and so
/// is a line of text alone before the first edge. Attributes may also follow in braces, as NetworkX
/// writes them.
///
/// The error names the first wrong line, what is wrong and what to do. The function does not check
/// whether the network is connected; check_connected does. Takes time and memory in proportion to
/// the text (time: and the logarithm of its lines), however large the numbers in it are.
[[nodiscard]] Result<Topology, TopologyError> topology_from_edge_list(
    std::string_view text, const ReadingOptions& options = {});

}  // namespace bezant::sim
