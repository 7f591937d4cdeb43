// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <toml++/toml.h>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "sim/scenario_file.hpp"
#include "study/sweep/plan.hpp"

namespace bezant::sweep {

/// A node of a plan's TOML that belongs to one key of the scenario.
struct KeyNode {
    std::string key;  ///< "link.latency_max"
    const toml::node* node = nullptr;
};

/// Lists the keys in a table, in the order of the text. They may be written in quotes or as nested
/// tables. A table with the key "from" is not nested: it is a range.
[[nodiscard]] std::vector<KeyNode> keys_below(const toml::table& table);

/// Reads the values of a key from a list or a range.
[[nodiscard]] Result<std::vector<KeyValue>> values_of(const KeyNode& node);

/// Reads a single value of a key, as it is written in a cell.
[[nodiscard]] Result<KeyValue> cell_value_of(const KeyNode& node);

/// Draws the values of a key in the points of a Latin hypercube. The node gives the lowest and the
/// highest value: as a list, or as a range that may be logarithmic.
[[nodiscard]] Result<std::vector<KeyValue>> stratified_values_of(const KeyNode& node,
                                                                 std::uint32_t samples,
                                                                 std::uint64_t seed);

/// Reads the table [figure]. Whether its names exist is checked when it is drawn.
[[nodiscard]] Result<void> read_figure(const toml::table& table, Figure& figure);

/// Reads a single value of a key, for all runs.
[[nodiscard]] Result<Setting> setting_of(const KeyNode& node);

}  // namespace bezant::sweep
