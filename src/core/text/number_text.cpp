// SPDX-License-Identifier: Apache-2.0
#include "core/text/number_text.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <string>

namespace bezant {

namespace {

bool take_one_of(std::string_view& text, std::string_view signs) {
    if (text.empty() || !signs.contains(text.front())) return false;
    text.remove_prefix(1);
    return true;
}

std::string_view take_digits(std::string_view& text) {
    const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789"));
    text.remove_prefix(digits.size());
    return digits;
}

/// Takes an exponent such as "e-3" if a whole one is there. Returns 0 otherwise.
std::int64_t take_exponent(std::string_view& text) {
    constexpr std::int64_t beyond_any_text = std::int64_t{1} << 40U;
    std::string_view rest = text;
    if (!take_one_of(rest, "eE")) return 0;
    const bool is_negative = rest.starts_with('-');
    take_one_of(rest, "+-");
    const std::string_view digits = take_digits(rest);
    if (digits.empty()) return 0;
    text = rest;
    std::int64_t exponent = 0;
    for (const char digit : digits)
        exponent = std::min(exponent * 10 + (digit - '0'), beyond_any_text);
    return is_negative ? -exponent : exponent;
}

/// Reads "inf", "infinity" or "nan", in capitals or not.
std::optional<LeadingNumber> leading_word(std::string_view text) {
    const std::string word{text.substr(0, 8)};
    if (word.find_first_of("iInN") != 0) return std::nullopt;
    char* end = nullptr;
    const double value = std::strtod(word.c_str(), &end);
    const auto length = static_cast<std::size_t>(end - word.c_str());
    if (length == 0) return std::nullopt;
    return LeadingNumber{.value = value, .rest = text.substr(length)};
}

std::optional<LeadingNumber> leading_magnitude(std::string_view text) {
    if (const auto word = leading_word(text)) return word;
    std::string digits{take_digits(text)};
    const std::string_view fraction = take_one_of(text, ".") ? take_digits(text) : "";
    digits += fraction;
    if (digits.empty()) return std::nullopt;
    const bool is_zero = digits.find_first_not_of('0') == digits.npos;
    // strtod gets no decimal point, because it would expect that of the locale.
    digits += 'e';
    digits += std::to_string(take_exponent(text) - static_cast<std::int64_t>(fraction.size()));
    const double value = std::strtod(digits.c_str(), nullptr);
    if (std::isinf(value) || (value == 0 && !is_zero)) return std::nullopt;
    return LeadingNumber{.value = value, .rest = text};
}

}  // namespace

std::optional<LeadingNumber> leading_number(std::string_view text) {
    const bool is_negative = take_one_of(text, "-");
    auto number = leading_magnitude(text);
    if (number && is_negative) number->value = -number->value;
    return number;
}

}  // namespace bezant
