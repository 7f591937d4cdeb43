// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <immintrin.h>

#define BEZANT_KERNEL_TARGET [[gnu::target("avx2,fma")]]
#include "core/crypto/signatures/curve.hpp"

namespace bezant::signatures {

namespace {

/// Four lanes. The processor multiplies integers of 32 bits only, but numbers with a fraction of
/// 53 bits, and adds to the product before it rounds. That gives both halves of the product of two
/// limbs (Emmart, Zheng, Weems: "Faster modular exponentiation using double precision floating
/// point arithmetic on the GPU", 2018). The halves add up to the exact product however the
/// processor rounds: for reduced limbs the upper one is at most 2^51 + 2^20, and the lower one is
/// between -2^51 and 2^51. No number is subnormal. But the upper half raises the exception
/// "inexact".
struct Avx2Processor {
    static constexpr unsigned lanes = 4;
    using Word [[gnu::vector_size(32)]] = std::uint64_t;
    using Fraction [[gnu::vector_size(32)]] = double;
    using Five = std::array<Word, 5>;

    BEZANT_KERNEL_INLINE static void transpose(std::array<Word, 4>& words) {
        const Word even01 = __builtin_shufflevector(words[0], words[1], 0, 4, 2, 6);
        const Word odd01 = __builtin_shufflevector(words[0], words[1], 1, 5, 3, 7);
        const Word even23 = __builtin_shufflevector(words[2], words[3], 0, 4, 2, 6);
        const Word odd23 = __builtin_shufflevector(words[2], words[3], 1, 5, 3, 7);
        words = {__builtin_shufflevector(even01, even23, 0, 1, 4, 5),
                 __builtin_shufflevector(odd01, odd23, 0, 1, 4, 5),
                 __builtin_shufflevector(even01, even23, 2, 3, 6, 7),
                 __builtin_shufflevector(odd01, odd23, 2, 3, 6, 7)};
    }

    // Between 2^103 and 2^104 the last bit of a double stands for 2^51, and between 2^52 and 2^53
    // for 1. There, adding n such steps adds n to the bits of the double, read as an integer.
    static constexpr double high_zero = 0x1p103;
    static constexpr double low_zero = 0x3p51;
    static constexpr std::uint64_t high_zero_bits = std::uint64_t{1023 + 103} << 52U;
    static constexpr std::uint64_t low_zero_bits =
        (std::uint64_t{1023 + 52} << 52U) + (std::uint64_t{1} << 51U);

    BEZANT_KERNEL_INLINE static Fraction broadcast_fraction(double value) {
        return Fraction{} + value;
    }
    using Fractions = std::array<Fraction, 5>;
    BEZANT_KERNEL_INLINE static Fractions to_fractions(const Five& a) {
        constexpr std::uint64_t bits = std::uint64_t{1023 + 52} << 52U;
        Fractions fractions;
        for (unsigned i = 0; i < 5; ++i)
            fractions[i] = reinterpret_cast<Fraction>(a[i] | bits) - 0x1p52;
        return fractions;
    }
    /// The sums of the lower and of the upper halves of some products of limbs.
    struct Halves {
        Word low, high;
    };
    BEZANT_KERNEL_INLINE static void add_product(Halves& sums, const Fraction& a,
                                                 const Fraction& b) {
        const Fraction upper = _mm256_fmadd_pd(a, b, broadcast_fraction(high_zero));
        const Fraction lower =
            _mm256_fmadd_pd(a, b, broadcast_fraction(high_zero + low_zero) - upper);
        sums.high += reinterpret_cast<Word>(upper);
        sums.low += reinterpret_cast<Word>(lower);
        // GCC would calculate all products before it adds them, and run out of registers.
        // Verification then takes a quarter longer.
        asm("" : "+x"(sums.low), "+x"(sums.high));
    }
    /// Sums the products of limbs i and j with i + j = `column`.
    BEZANT_KERNEL_INLINE static Halves product_column(const Fractions& a, const Fractions& b,
                                                      unsigned column) {
        Halves sums{};
#pragma GCC unroll 5
        for (unsigned i = 0; i < 5; ++i)
            if (i <= column && column - i < 5) add_product(sums, a[i], b[column - i]);
        return sums;
    }
    /// The product of two different limbs counts twice.
    BEZANT_KERNEL_INLINE static Halves square_column(const Fractions& a, unsigned column) {
        Halves sums{};
#pragma GCC unroll 4
        for (unsigned i = 0; i < 4; ++i)
            if (2 * i < column && column - i < 5) add_product(sums, a[i], a[column - i]);
        sums = {sums.low + sums.low, sums.high + sums.high};
        if (column % 2 == 0) add_product(sums, a[column / 2], a[column / 2]);
        return sums;
    }

    /// What must be added to column i, to take the two zeros out of its halves of products. A limb
    /// gets up to 77 lower and 95 upper halves. With 128 p it is never negative, and stays below
    /// (77 + 95 + 128 + 1) 2^51.
    static constexpr std::uint64_t correction(unsigned i) {
        const std::uint64_t lower = i < 5 ? i + 1 : 9 - i;
        const std::uint64_t upper = i < 6 ? i : 10 - i;
        const std::uint64_t multiple = i == 0 ? limb_mask - 18 : i < 5 ? limb_mask : 0;
        return (multiple << 7U) - lower * low_zero_bits - upper * high_zero_bits;
    }
    /// Multiplies column by column. Those from the sixth on count 19 times, since 2^255 is 19.
    template <bool is_square>
    BEZANT_KERNEL_INLINE static Five by_columns(const Fractions& a, const Fractions& b) {
        Five limbs;
        Word from_below{};
#pragma GCC unroll 10
        for (unsigned i = 0; i < 10; ++i) {
            const Halves sums = is_square ? square_column(a, i) : product_column(a, b, i);
            const Word column = sums.low + from_below;
            from_below = sums.high;
            if (i < 5) {
                limbs[i] = column + (correction(i) + 19 * correction(i + 5));
            } else {
                limbs[i - 5] += column + (column << 1U) + (column << 4U);
            }
        }
        return limbs;
    }
    BEZANT_KERNEL_INLINE static Five product(const Five& a, const Five& b) {
        return by_columns<false>(to_fractions(a), to_fractions(b));
    }
    BEZANT_KERNEL_INLINE static Five square(const Five& a) {
        const Fractions fractions = to_fractions(a);
        return by_columns<true>(fractions, fractions);
    }
};

}  // namespace

}  // namespace bezant::signatures
