// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "sim/topology/graph.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

/// Describes a network in figures: participants, links, the distance across it in hops, and how
/// many participants have how many links, with bars. Returns up to some dozen lines, each with a
/// newline. The distance is exact for up to some thousand participants, and a lower bound for more.
[[nodiscard]] std::string network_summary(const sim::Graph& graph, const TextStyle& style);

}  // namespace bezant::report
