// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/topology/adjacency_list.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

// In a marked row, a colon, an arrow or " = " stands between a participant and its neighbours:
// "Mara: Noor, Olaf", "0 -> 1 -> 2". The colons of "host:port" and of IPv6 addresses are no marks.

/// Whether a text consists of marked rows. Its first two lines decide, unless no blank follows its
/// colons.
[[nodiscard]] bool has_marked_rows(std::string_view text);

/// Returns the rows of such a text. Refuses a line of several words that has no mark, and a chain
/// of arrows that may be a path.
[[nodiscard]] Result<std::vector<AdjacencyRow>, TopologyError> marked_rows(std::string_view text);

}  // namespace bezant::sim
