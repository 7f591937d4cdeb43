// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "core/base/result.hpp"
#include "sim/topology/link_attributes.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// Whether write_adjlist of NetworkX wrote a text. Its second line is a comment with the time.
[[nodiscard]] bool has_networkx_header(std::string_view text);

/// Whether a text says which kind of list it is, by a header or by marks such as ':'.
[[nodiscard]] bool declares_its_format(std::string_view text, const ReadingOptions& options);

/// Reads an edge list or an adjacency list with a row on each line. A header or marks decide which
/// it is; topology_from_bare_rows reads a text without them. A matrix is refused.
[[nodiscard]] Result<Topology, TopologyError> topology_from_rows(std::string_view text,
                                                                 const ReadingOptions& options);

}  // namespace bezant::sim
