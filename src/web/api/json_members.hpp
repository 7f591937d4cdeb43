// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <charconv>

#include "core/base/hex.hpp"
#include "core/text/message_reader.hpp"

namespace bezant::web {

// These read one member, and take anything else for a missing one.

[[nodiscard]] inline std::optional<std::uint64_t> number_in(const json::value& item,
                                                            std::string_view name,
                                                            std::uint64_t max = exact_number_max) {
    // A script writes only digits. fast_float would take the phone's wallet beyond its 700 kB.
    const std::string text = json_text(member_of(item, name));
    std::uint64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    const bool is_whole = error == std::errc{} && end == text.data() + text.size();
    return is_whole && number <= max ? std::optional{number} : std::nullopt;
}

[[nodiscard]] inline bool is_true_in(const json::value& item, std::string_view name) {
    const bool* flag = member_of(item, name).if_bool();
    return flag != nullptr && *flag;
}

/// Reads hexadecimal text. Gives no bytes for anything else.
[[nodiscard]] inline Bytes bytes_in(const json::value& value) {
    return value.is_string() ? from_hex(value.get_string()).value_or(Bytes{}) : Bytes{};
}

}  // namespace bezant::web
