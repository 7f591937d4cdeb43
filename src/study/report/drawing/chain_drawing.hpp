// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>

#include "sim/topology/graph.hpp"
#include "study/report/drawing/line_canvas.hpp"

namespace bezant::report {

/// Draws a network that is one line, in rows that lead to the right and to the left in turn.
/// Nothing if the network has another shape or a name is too long. Labels have the participants'
/// numbers.
[[nodiscard]] std::optional<LineCanvas> draw_line(const sim::Graph& graph,
                                                  std::span<const std::string> names,
                                                  std::size_t width_max);

/// Draws a network that is one ring, as a frame. The first participant is in the upper left corner,
/// the next one to its right. Nothing if the network has another shape or a name is too long.
[[nodiscard]] std::optional<LineCanvas> draw_ring(const sim::Graph& graph,
                                                  std::span<const std::string> names,
                                                  std::size_t width_max);

}  // namespace bezant::report
