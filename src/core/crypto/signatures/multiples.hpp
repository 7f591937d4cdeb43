// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>

#include "core/crypto/ed25519.hpp"
#include "core/crypto/signatures/digits.hpp"

namespace bezant::signatures {

/// A point with Z = 1 as it is added: the limbs of y + x, of y - x and of 2 d x y, and one number
/// that is not used.
using BaseMultiple = std::array<std::uint64_t, 16>;

/// A point times 0, 1, 2 and so on, for each digit of a number without its sign.
template <unsigned digit_bits>
using DigitMultiples = std::array<BaseMultiple, (1U << (digit_bits - 1)) + 1>;

/// The multiples of the base point for the digits of S. Calculated at the first call, which takes
/// a tenth of a millisecond. Thread-safe.
[[nodiscard]] const DigitMultiples<base_digit_bits>& base_multiples();

/// Multiples of the base point for each digit of a number, at its position. So the point times a
/// number is a sum without doublings. Calculated at the first call, which takes a third of a
/// millisecond. Thread-safe.
inline constexpr unsigned position_digit_bits = 5;
using PositionMultiples =
    std::array<DigitMultiples<position_digit_bits>, digit_count(position_digit_bits)>;
[[nodiscard]] const PositionMultiples& base_multiples_by_position();

/// Digits of k that share a row of a key's table. Four make the table a quarter as large as one
/// does, for 15 doublings.
inline constexpr unsigned digits_per_row = 4;
inline constexpr unsigned key_row_count =
    (digit_count(key_digit_bits) + digits_per_row - 1) / digits_per_row;

}  // namespace bezant::signatures

namespace bezant {

/// Multiples of -A for a key A: a row for each fourth digit of k, at its position. It has 28 KB.
struct KeyMultiples {
    PublicKey key;
    alignas(64) std::array<signatures::DigitMultiples<signatures::key_digit_bits>,
                           signatures::key_row_count> rows;
};

/// Calculates the table of a key, which takes as long as four single verifications. Returns nullptr
/// if the key is not a point of the curve.
[[nodiscard]] std::unique_ptr<const KeyMultiples> multiples_of(const PublicKey& key);

}  // namespace bezant
