// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/crypto/signatures/limbs.hpp"

namespace bezant::signatures {

/// Bits of one digit of k, by which a signature's own point is multiplied, and of S, by which the
/// base point is. While the point of k is doubled, each second position has a digit of S, too.
inline constexpr unsigned key_digit_bits = 5;
inline constexpr unsigned base_digit_bits = 2 * key_digit_bits;

/// Number of digits of a number below 2^253.
constexpr unsigned digit_count(unsigned bits) { return (253 + bits - 1) / bits; }

/// Calls `take(position, digit)` for each digit of a number below 2^253, lowest first. Digits are
/// from -2^(bits-1) to 2^(bits-1) - 1.
template <unsigned bits>
constexpr void each_digit(const Words& number, auto take) {
    std::uint64_t carry = 0;
    for (unsigned position = 0; position < digit_count(bits); ++position) {
        const unsigned first = position * bits;
        const unsigned word = first / 64;
        std::uint64_t digit = number[word] >> first % 64;
        if (first % 64 + bits > 64 && word < 3) digit |= number[word + 1] << (64 - first % 64);
        digit = (digit & ((1U << bits) - 1)) + carry;
        carry = digit >> (bits - 1) != 0 ? 1 : 0;
        take(position, static_cast<int>(digit) - static_cast<int>(carry << bits));
    }
}

}  // namespace bezant::signatures
