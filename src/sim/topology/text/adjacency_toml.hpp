// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <toml++/toml.h>
#include <vector>

#include "core/base/result.hpp"
#include "sim/topology/adjacency_list.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// Returns the rows of a table whose keys are participants, in the order of its source text. A
/// value is a list of names or whole numbers, one whole number, or a string such as "Noor, Olaf".
/// Any other value is refused, with its line.
[[nodiscard]] Result<std::vector<AdjacencyRow>, TopologyError> adjacency_rows(
    const toml::table& table);

}  // namespace bezant::sim
