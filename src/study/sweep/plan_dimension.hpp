// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <toml++/toml.h>
#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "study/sweep/plan_axes.hpp"

namespace bezant::sweep {

/// Keys that vary together: one key of the grid, tied keys, the listed cells, or a hypercube. The
/// cells of a plan are all combinations of one step of each dimension.
struct Dimension {
    std::vector<KeyNode> keys;                 ///< each where it is named first
    std::vector<std::vector<KeyValue>> steps;  ///< for each, its values in the order of `keys`

    /// Adds a key that has a value for each step.
    void add(const KeyNode& key, std::vector<KeyValue> values);
};

/// Reads keys whose lists or ranges have the same length. No two steps may be equal.
[[nodiscard]] Result<Dimension> tied_dimension(std::span<const KeyNode> keys);

/// Reads a list of tables, each of which is a step. No two may be equal.
[[nodiscard]] Result<Dimension> listed_dimension(const toml::array& tables);

/// Returns the only step that has these values. All keys must be those of the dimension.
[[nodiscard]] Result<std::size_t> step_with(const Dimension& dimension,
                                            std::span<const KeyNode> values);

}  // namespace bezant::sweep
