// SPDX-License-Identifier: Apache-2.0
#include "sim/topology/foreign_text.hpp"

#include <utf8proc.h>

#include <algorithm>
#include <cstddef>

#include "core/base/text_encoding.hpp"
#include "core/text/number_text.hpp"

namespace bezant::sim {

namespace {

constexpr std::size_t quoted_bytes_max = 40;

bool is_control(std::int32_t code) { return utf8proc_category(code) == UTF8PROC_CATEGORY_CC; }

}  // namespace

std::string in_quotes(std::string_view text) {
    const std::string_view shown = leading_characters(text, quoted_bytes_max);
    std::string result = "'";
    for (std::string_view rest = shown; !rest.empty();) {
        const auto [bytes, code] = take_character(rest);
        result += code < 0 || is_control(code) ? "?" : bytes;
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
    while (!text.empty())
        if (is_control(take_character(text).code)) return true;
    return false;
}

}  // namespace bezant::sim
