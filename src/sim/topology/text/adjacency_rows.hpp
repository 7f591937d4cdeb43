// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

#include "sim/topology/adjacency_list.hpp"

namespace bezant::sim {

/// Whether a line is the header of an adjacency list, such as "node neighbours".
[[nodiscard]] bool is_adjacency_header(std::string_view line);

/// Returns the rows of a table whose first field is a participant, and whose other fields hold its
/// neighbours. Skips the lines up to `header_line`, which counts from 1.
[[nodiscard]] std::vector<AdjacencyRow> rows_in_table(std::string_view text,
                                                      std::size_t header_line = 0);

/// How many entries of an adjacency list name a participant that has a row, and how many do not.
struct NeighbourCounts {
    std::size_t with_row = 0;
    std::size_t without_row = 0;
};
[[nodiscard]] NeighbourCounts neighbour_counts(std::span<const AdjacencyRow> rows);

/// Gives each participant one row if the rows are single links, such as "a -> b" and "a -> c".
/// Returns other rows as they are.
[[nodiscard]] std::vector<AdjacencyRow> with_links_grouped(std::vector<AdjacencyRow> rows);

}  // namespace bezant::sim
