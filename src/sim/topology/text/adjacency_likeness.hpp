// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>

#include "sim/topology/adjacency_list.hpp"

namespace bezant::sim {

/// How much the rows of a table without a header look like an adjacency list.
enum class AdjacencyLikeness : std::uint8_t {
    none,
    weak,    ///< they fit if participants without a row are added, or if one name is wrong
    strong,  ///< they fit, perhaps but for a typo
};

/// Judges rows by the fields after the second, which an edge list takes for latency and bandwidth.
/// Hardly any participant may begin two of the rows. Takes time in proportion to them.
[[nodiscard]] AdjacencyLikeness adjacency_likeness(std::span<const AdjacencyRow> rows);

}  // namespace bezant::sim
