// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>

namespace bezant {

struct LeadingNumber {
    double value = 0;
    std::string_view rest;  ///< what follows the number
};

/// Reads the decimal number that a text begins with, as the nearest double. Nothing if there is
/// none, or if it is out of range. "inf" and "nan" are numbers.
[[nodiscard]] std::optional<LeadingNumber> leading_number(std::string_view text);

}  // namespace bezant
