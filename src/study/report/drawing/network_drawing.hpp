// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>

#include "sim/topology/graph.hpp"
#include "study/report/text_style.hpp"

namespace bezant::report {

/// Larger networks are described in figures.
constexpr std::uint32_t drawn_participants_max = 40;

/// Returns a participant's label as it is to be written, for example in colour. Must not change its
/// width.
using LabelPaint = std::function<std::string(sim::NodeIndex, std::string_view)>;

/// Draws a network, in lines that end with a newline. Participants have their labels, or their
/// numbers if `labels` is empty. Without `paint`, labels are in bold.
///
/// - A tree spreads from its centre to both sides, to one side if the page is too narrow, or down
///   the page. A line winds, and a ring closes.
/// - Any other network is drawn as a tree of shortest paths from its centre, and its other links
///   are listed below.
/// - A network that is large, dense, disconnected or too wide is described in figures:
///   network_summary().
[[nodiscard]] std::string draw_network(const sim::Graph& graph, std::span<const std::string> labels,
                                       const TextStyle& style, const LabelPaint& paint = {});

}  // namespace bezant::report
