// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/topology/graph.hpp"
#include "study/report/drawing/line_canvas.hpp"

namespace bezant::report {

/// A small network as a drawing: a line, a ring, or a tree of shortest paths from its centre.
struct NetworkShape {
    LineCanvas canvas;                   ///< labels have the participants' numbers
    std::vector<sim::Edge> other_links;  ///< those that the drawing does not have
};

/// Draws a network with these names. Nothing if it is disconnected, or too dense or wide.
[[nodiscard]] std::optional<NetworkShape> network_shape(const sim::Graph& graph,
                                                        std::span<const std::string> names,
                                                        std::size_t columns);

/// Where a participant is in a picture: from 0 to 1, from the left and from the top.
struct NetworkPosition {
    double x = 0.5;
    double y = 0.5;
};

/// Returns a position for each participant of a connected network. Small networks look as on a
/// terminal. In others, participants are in rings around the centre, by their distance to it, and
/// next to those that are connected with them. Takes O(participants * edges) for small networks,
/// and O(participants + edges) for others.
[[nodiscard]] std::vector<NetworkPosition> network_positions(const sim::Graph& graph);

}  // namespace bezant::report
