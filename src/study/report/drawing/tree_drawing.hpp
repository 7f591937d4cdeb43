// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "study/report/drawing/line_canvas.hpp"
#include "study/report/drawing/spanning_tree.hpp"

namespace bezant::report {

/// The direction in which a tree grows.
enum class TreeShape : std::uint8_t {
    both_sides,  ///< from the root in the middle to both sides
    one_side,    ///< from the root at the left to the right
    downwards,   ///< one participant in each row, indented by distance; the narrowest shape
};

/// Draws a tree in this shape; nothing if it would be wider than `width_max`. A parent is in the
/// middle of its children's rows. Labels have the participants' numbers.
[[nodiscard]] std::optional<LineCanvas> draw_tree(const SpanningTree& tree,
                                                  std::span<const std::string> names,
                                                  TreeShape shape, std::size_t width_max);

}  // namespace bezant::report
