// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "core/base/result.hpp"
#include "sim/topology/link_attributes.hpp"
#include "sim/topology/topology.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// Whether a text begins as a JSON object, a dict of Python or a TOML table does.
[[nodiscard]] bool is_adjacency_document(std::string_view text);

/// Reads such a text as an adjacency list. Its keys are the participants, and may be inside one
/// outer key. In JSON, neighbours may be the keys of an object, as NetworkX writes them; a note
/// says that their values are not read. Errors in JSON have no line.
[[nodiscard]] Result<Topology, TopologyError> topology_from_adjacency_document(
    std::string_view text, const ReadingOptions& options);

}  // namespace bezant::sim
