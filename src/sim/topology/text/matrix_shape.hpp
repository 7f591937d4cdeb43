// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

namespace bezant::sim {

/// Whether a table is an adjacency matrix or a matrix of latencies: a square of at least three rows
/// of numbers with nothing on its diagonal, perhaps with a header and a column of names. Reads only
/// as many rows as a square needs.
[[nodiscard]] bool is_link_matrix(std::string_view text);

}  // namespace bezant::sim
