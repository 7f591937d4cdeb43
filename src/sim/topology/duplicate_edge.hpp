// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <span>

#include "sim/topology/graph.hpp"

namespace bezant::sim {

/// The indices of two equal edges in a list.
struct DuplicateEdge {
    std::size_t repeated = 0;
    std::size_t original = 0;
};

/// Finds the first edge in the list that repeats an earlier one; nothing if all edges differ. Takes
/// O(edges log edges).
[[nodiscard]] std::optional<DuplicateEdge> first_duplicate(std::span<const Edge> edges);

}  // namespace bezant::sim
