// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "core/base/result.hpp"
#include "sim/topology/link_attributes.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// Reads rows as topology_from_rows does. A first line that counts the participants, and perhaps
/// the links, is skipped: "10 9" or "10". It is refused if it may as well be a row, and if its
/// counts are wrong while it cannot be a row.
[[nodiscard]] Result<Topology, TopologyError> topology_from_counted_rows(
    std::string_view text, const ReadingOptions& options);

}  // namespace bezant::sim
