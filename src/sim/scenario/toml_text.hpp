// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <toml++/toml.h>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "sim/scenario_file.hpp"

namespace bezant::sim {

/// Parses a text of at most one megabyte. `source` is its name in errors, such as the name of a
/// file.
[[nodiscard]] Result<toml::table> table_from_toml(std::string_view text, std::string_view source);

/// Returns "FILE:LINE", or the source alone if the node does not come from a text.
[[nodiscard]] std::string location_of(const toml::node& node, std::string_view source);

}  // namespace bezant::sim
