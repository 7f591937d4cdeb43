// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <toml++/toml.h>
#include <cstddef>
#include <string>
#include <string_view>

#include "core/base/result.hpp"

namespace bezant::sim {

// The limits of every TOML text, as docs/scenarios.md states them. The parser recurses once for
// each part of a key, and searches a list with an entry for each dot in a key.
inline constexpr std::size_t toml_bytes_max = std::size_t{2}
                                              << 20U;  ///< 256 regions need more than 1 MiB
inline constexpr std::size_t toml_key_parts_max = 16;
inline constexpr std::size_t toml_nesting_max = 16;       ///< of lists and inline tables
inline constexpr std::size_t toml_key_dots_max = 10'000;  ///< in all keys together

/// Parses a text, unless it is beyond the limits. All TOML of the program goes through here.
/// An error has its `line`, and is of the kind `too_large` for a text beyond the limits.
[[nodiscard]] Result<toml::table> parse_toml(std::string_view text);

}  // namespace bezant::sim
