// SPDX-License-Identifier: Apache-2.0
#include "core/text/number_text.hpp"

#include <fast_float/fast_float.h>

#include <algorithm>
#include <cmath>

namespace bezant {

// libc++ 19 lacks std::from_chars for doubles.
std::optional<LeadingNumber> leading_number(std::string_view text) {
    double value = 0;
    const auto [end, error] = fast_float::from_chars(text.data(), text.data() + text.size(), value);
    const auto size = static_cast<std::size_t>(end - text.data());
    const bool has_digit = text.find_first_of("0123456789") < size;
    const bool is_nonzero =
        text.find_first_of("123456789") < std::min(size, text.find_first_of("eE"));
    // Not all versions of fast_float report a number that is out of range.
    if (error != std::errc{} || (std::isinf(value) && has_digit) || (value == 0 && is_nonzero))
        return std::nullopt;
    return LeadingNumber{.value = value, .rest = text.substr(size)};
}

}  // namespace bezant
