// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/foreign_text.hpp"

#include <algorithm>
#include <cstddef>

#include "core/base/text_encoding.hpp"
#include "core/text/number_text.hpp"

namespace bezant::sim {

namespace {

constexpr std::size_t quoted_bytes_max = 40;

bool is_continuation(char byte) { return (static_cast<unsigned char>(byte) & 0xc0U) == 0x80U; }

/// Returns the size in bytes of the control character at this position; 0 if there is none. U+0000
/// to U+001F and U+007F take one byte in UTF-8, U+0080 to U+009F two.
std::size_t control_size(std::string_view text, std::size_t at) {
    const auto byte = static_cast<unsigned char>(text[at]);
    if (byte < 0x20U || byte == 0x7fU) return 1;
    if (byte != 0xc2U || at + 1 == text.size()) return 0;
    const auto second = static_cast<unsigned char>(text[at + 1]);
    return second >= 0x80U && second < 0xa0U ? 2 : 0;
}

std::string_view opening(std::string_view text) {
    if (text.size() <= quoted_bytes_max) return text;
    std::size_t size = quoted_bytes_max;
    while (size > 0 && is_continuation(text[size])) --size;
    return text.substr(0, size);
}

}  // namespace

std::string in_quotes(std::string_view text) {
    const std::string_view shown = opening(text);
    std::string result = "'";
    for (std::size_t at = 0; at < shown.size();) {
        const std::size_t control = control_size(shown, at);
        const std::size_t size = control > 0 ? 0 : utf8_character_size(shown, at);
        result += size > 0 ? shown.substr(at, size) : "?";
        at += std::max({control, size, std::size_t{1}});
    }
    return result + (shown.size() < text.size() ? "...'" : "'");
}

std::string_view trimmed(std::string_view text) {
    constexpr std::string_view blanks = " \t\r\n";
    const std::size_t first = text.find_first_not_of(blanks);
    if (first == text.npos) return {};
    return text.substr(first, text.find_last_not_of(blanks) - first + 1);
}

bool is_whole_number(std::string_view text) {
    return !text.empty() &&
           std::ranges::all_of(text, [](char letter) { return letter >= '0' && letter <= '9'; });
}

bool is_plain_number(std::string_view text) {
    const auto number = leading_number(text);
    return number && number->rest.empty();
}

bool has_control_character(std::string_view text) {
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (control_size(text, at) > 0) return true;
    }
    return false;
}

}  // namespace bezant::sim
