// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/check.hpp"
#include "core/crypto/signatures/limbs.hpp"

namespace bezant::signatures {

// Limbs grow beyond 51 bits until they are carried. Each field operation states the largest limb
// that it takes and returns, in these terms. Every bound is itself allowed.

/// The largest limb of a reduced number: 51 bits, and 19 times a carry of 13 bits.
inline constexpr std::uint64_t reduced_max = limb_mask + (std::uint64_t{1} << 18U);

/// The bounds in which fields differ.
struct LimbBounds {
    std::uint64_t factor_max;   ///< of a number that can be multiplied
    std::uint64_t product_max;  ///< of a product
    std::uint64_t wide_max;     ///< of a sum or difference of products
};

/// Products are reduced at once, and their sums can be multiplied as they are.
inline constexpr LimbBounds scalar_bounds{.factor_max = std::uint64_t{8} << limb_bits,
                                          .product_max = reduced_max,
                                          .wide_max = std::uint64_t{8} << limb_bits};
/// Only reduced numbers can be multiplied, and sums of products are reduced once.
inline constexpr LimbBounds vector_bounds{.factor_max = reduced_max,
                                          .product_max = std::uint64_t{301} << limb_bits,
                                          .wide_max = std::uint64_t{2048} << limb_bits};

/// Returns whether no limb in any lane is above `max`, which must be below 2^63.
template <class Word>
[[gnu::always_inline]] inline bool is_at_most(const std::array<Word, 5>& number,
                                              std::uint64_t max) {
    const auto& [a, b, c, d, e] = number;
    const Word signs =
        a | b | c | d | e | (max - a) | (max - b) | (max - c) | (max - d) | (max - e);
    if constexpr (sizeof(Word) == sizeof(max)) {
        return signs >> 63U == 0;
    } else {
        std::uint64_t of_all_lanes = 0;
#pragma GCC unroll 8
        for (unsigned i = 0; i < sizeof(Word) / sizeof(max); ++i) of_all_lanes |= signs[i];
        return of_all_lanes >> 63U == 0;
    }
}

}  // namespace bezant::signatures

/// Stops the program if a limb is above its bound, in builds for debugging and with sanitizers.
#if defined(_GLIBCXX_ASSERTIONS)
#define CHECK_LIMBS(number, max) CHECK(is_at_most(number, max), "limbs are within their bounds")
#else
#define CHECK_LIMBS(number, max) static_cast<void>(0)
#endif
