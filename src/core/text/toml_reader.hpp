// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <toml++/toml.h>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>

#include "core/base/result.hpp"

namespace bezant {

// The limits of every TOML text. The parser recurses once for each part of a key, and searches a
// list with an entry for each dot in a key.
inline constexpr std::size_t toml_bytes_max = std::size_t{2}
                                              << 20U;  ///< 256 regions need more than 1 MiB
inline constexpr std::size_t toml_key_parts_max = 16;
inline constexpr std::size_t toml_nesting_max = 16;       ///< of lists and inline tables
inline constexpr std::size_t toml_key_dots_max = 10'000;  ///< in all keys together

/// Parses a text, unless it is beyond the limits. All TOML of the program goes through here.
/// An error has its `line`, and is of the kind `too_large` for a text beyond the limits.
[[nodiscard]] Result<toml::table> parse_toml(std::string_view text);

/// Returns "SOURCE:LINE", or the source alone for line 0.
[[nodiscard]] std::string toml_location(std::string_view source, std::size_t line);

/// Parses a text and returns the `Result` of `read(table)`. An error without a `where` gets its
/// location in `source`, which is the name of the text, such as that of its file.
template <class Read>
[[nodiscard]] auto read_toml(std::string_view text, std::string_view source, const Read& read) {
    using Outcome = std::invoke_result_t<Read, const toml::table&>;
    const auto table = parse_toml(text);
    Outcome outcome = table ? read(*table) : Outcome{unexpected(table.error())};
    if (!outcome && outcome.error().where.empty())
        outcome.error().where = toml_location(source, outcome.error().line);
    return outcome;
}

/// Returns an error with the line of this node. read_toml adds the name of the text.
[[nodiscard]] unexpected<Error> error_at(const toml::node& node, std::string what,
                                         std::string_view advice = {});

/// Returns the error for a value that this key cannot have. The advice says what is allowed.
[[nodiscard]] unexpected<Error> wrong_value_at(const toml::node& node, std::string_view key,
                                               std::string_view advice);

/// Returns the error for a key that is not among the `known` ones, with the advice of suggest_key.
[[nodiscard]] unexpected<Error> unknown_key_at(const toml::node& node, std::string_view key,
                                               std::span<const std::string> known,
                                               std::string_view otherwise,
                                               std::string_view prefix = {});

/// Returns "did you mean 'KEY'?" if a known key is similar to this one, and else `otherwise`.
/// `prefix` names the table of all these keys, such as "stop."; it is shown, but not compared.
[[nodiscard]] std::string suggest_key(std::string_view key, std::span<const std::string> known,
                                      std::string_view otherwise, std::string_view prefix = {});

}  // namespace bezant
