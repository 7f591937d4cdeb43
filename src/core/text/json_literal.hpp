// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <bit>
#include <boost/json/value.hpp>
#include <cstdint>
#include <string_view>

// How core/text/json.hpp stores a literal. Only this folder includes this file.
namespace bezant::json_literal {

/// The bits of a quiet NaN with a payload, which no arithmetic on numbers produces.
inline constexpr std::uint64_t mark = 0x7ff8'0000'0000'0001;

/// Returns the value that is written as this text, which must be valid JSON.
[[nodiscard]] inline boost::json::value of(std::string_view text) {
    return boost::json::array{std::bit_cast<double>(mark), text};
}

/// Returns the text of a literal; an empty one for any other value.
[[nodiscard]] inline std::string_view text_of(const boost::json::value& value) {
    const auto* pair = value.if_array();
    const double* first =
        pair != nullptr && pair->size() == 2 ? pair->front().if_double() : nullptr;
    if (first == nullptr || std::bit_cast<std::uint64_t>(*first) != mark) return {};
    return pair->back().as_string();
}

}  // namespace bezant::json_literal
