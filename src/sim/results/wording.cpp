// SPDX-License-Identifier: Apache-2.0
#include "sim/results/wording.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace bezant::sim {

namespace {

constexpr double microseconds_per_millisecond = 1e3;
constexpr double microseconds_per_second = 1e6;
/// This many hexadecimal digits in a row, or more, are a hash or a key.
constexpr std::size_t hash_digits_min = 32;
/// Digits that are shown of a hash or a key.
constexpr std::size_t shown_digits = 12;

/// Writes hours, minutes and whole seconds, and leaves out those that are 0.
std::string long_span_text(Duration span) {
    const std::int64_t all = (span + milliseconds(500)).microseconds / seconds(1).microseconds;
    std::string text;
    for (const auto& [count, unit] :
         {std::pair{all / 3600, "h"}, {all / 60 % 60, "min"}, {all % 60, "s"}})
        if (count > 0) text += fmt::format("{}{} {}", text.empty() ? "" : " ", count, unit);
    return text;
}

}  // namespace

std::string seconds_text(Duration span) {
    return fmt::format("{:.2f} s",
                       static_cast<double>(span.microseconds) / microseconds_per_second);
}

std::string span_text(Duration span) {
    if (span >= seconds(120)) return long_span_text(span);
    if (span >= milliseconds(100)) return seconds_text(span);
    return fmt::format("{:.1f} ms",
                       static_cast<double>(span.microseconds) / microseconds_per_millisecond);
}

std::string shortened(std::string_view text) {
    constexpr std::string_view digits = "0123456789abcdef";
    std::string result;
    while (!text.empty()) {
        const std::size_t run = std::min(text.find_first_not_of(digits), text.size());
        const bool is_long = run >= hash_digits_min;
        const std::size_t taken = run == 0 ? 1 : run;
        result += text.substr(0, is_long ? shown_digits : taken);
        if (is_long) result += "…";
        text.remove_prefix(taken);
    }
    return result;
}

std::string counted(std::uint64_t count, const std::string& one) {
    return fmt::format("{} {}{}", count, one, count == 1 ? "" : "s");
}

}  // namespace bezant::sim
