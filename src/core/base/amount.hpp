// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/strong_integer.hpp"

namespace bezant {

/// An amount of money, counted in its smallest unit. It is never computed in floating point, and
/// every sum is checked for overflow.
struct AmountTag;
using Amount = StrongInteger<AmountTag, std::uint64_t>;

/// One bezant (BZT) has this many of the smallest unit.
inline constexpr std::uint64_t units_per_bezant = 100'000'000;

/// Returns this many whole bezants (BZT) as an amount.
constexpr Amount bezants(std::uint64_t whole) { return Amount{whole * units_per_bezant}; }

/// Returns the sum, or nothing if it needs more than 64 bits.
[[nodiscard]] constexpr std::optional<Amount> checked_add(Amount left, Amount right) {
    const std::uint64_t sum = left.value + right.value;
    if (sum < left.value) return std::nullopt;
    return Amount{sum};
}

/// Returns the difference, or nothing if it would be negative.
[[nodiscard]] constexpr std::optional<Amount> checked_subtract(Amount left, Amount right) {
    if (right > left) return std::nullopt;
    return Amount{left.value - right.value};
}

/// Returns the exact amount in bezants as decimal text with at least two decimals: "10.00",
/// "0.00000001".
[[nodiscard]] std::string to_text(Amount amount);

/// Reads an amount in bezants from decimal text with at most eight decimals. Returns nothing for a
/// sign, an exponent, any other text, or an amount that needs more than 64 bits.
[[nodiscard]] std::optional<Amount> amount_from_text(std::string_view text);

}  // namespace bezant
