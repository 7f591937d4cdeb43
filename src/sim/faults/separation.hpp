// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/engine/engine.hpp"
#include "sim/results/sentence.hpp"
#include "sim/topology/graph.hpp"
#include "sim/workload/possible_orders.hpp"

namespace bezant::sim {

/// Groups of honest, running participants that will not hear of each other again unless a fault is
/// repaired.
struct Separation {
    std::vector<std::vector<ParticipantId>> parts;  ///< two or more groups, the smallest first
    std::vector<Sentence> causes;                   ///< what keeps the links between them unusable
};

/// Checks whether all honest, running participants are connected, directly or over others, by links
/// that are usable now. Returns nothing if they are. Takes O(participants + links).
[[nodiscard]] std::optional<Separation> find_separation(const Engine& engine);

/// Returns the first twelve of a participant's links in the graph, as they are now. With discovery
/// there are none.
[[nodiscard]] std::vector<LinkChoice> link_choices(ParticipantId who, const Graph& graph,
                                                   const Engine& engine);

/// Into how many groups the running participants fall.
struct PartCounts {
    std::size_t sides = 0;  ///< by the sides of the partitions alone
    std::size_t parts = 0;  ///< by the links that are usable
};
/// Counts these groups. Takes O(participants + links).
[[nodiscard]] PartCounts count_parts(const Engine& engine);

/// Says which participants are cut off from which, and why. Of many groups and causes, only the
/// first few are named.
[[nodiscard]] Sentence to_text(const Separation& separation);

}  // namespace bezant::sim
