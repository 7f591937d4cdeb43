// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <set>
#include <span>

#include "class/class_rules.hpp"
#include "sim/topology/graph.hpp"
#include "study/report/drawing/network_shape.hpp"

namespace bezant::web {

/// Returns the network of a class that started with `first` students and now has `all`. Ten get the
/// network of `./run`, and others two equal halves with one link between them. A late student
/// changes no link of the others.
[[nodiscard]] sim::Graph class_graph(Seat first, Seat all);

/// Returns where each student of that network is on the wall. Where names have room, one half grows
/// to the left and the other to the right.
[[nodiscard]] std::vector<report::NetworkPosition> class_positions(const sim::Graph& graph,
                                                                   Seat first);

/// Returns the links among the students who are there. `sides` has the side of each one, and
/// nothing for one who is away. No link joins two sides. Each side is connected: a link leads
/// around those who are away or on another side.
[[nodiscard]] std::set<sim::Edge> live_links(const sim::Graph& graph,
                                             std::span<const std::optional<bool>> sides);

/// Returns the students that these links connect with `start`, the nearest first, without it.
[[nodiscard]] std::vector<Seat> nearest_to(Seat start, const sim::Graph& links);

/// Returns the tree without these links. A link that has bypassed absent students is no link of the
/// tree: the last one on its way is removed instead.
[[nodiscard]] sim::Graph without_cuts(const sim::Graph& tree, const std::set<sim::Edge>& cuts);

}  // namespace bezant::web
