// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/crypto/signatures/curve.hpp"

namespace bezant::signatures {

namespace {

using EightLanes [[gnu::vector_size(64)]] = std::uint64_t;

/// Eight lanes. The processor multiplies integers of 52 bits and adds the lower or the upper half
/// of the product to a third number. `Ifma` has these two instructions, `add_low` and `add_high`;
/// the tests emulate them, so that this kernel is tested on every processor.
template <class Ifma>
struct Avx512Processor {
    static constexpr unsigned lanes = 8;
    using Word = EightLanes;
    using Five = std::array<Word, 5>;

    /// Exchanges lanes of one word with those of another one, `distance` lanes apart.
    template <unsigned distance>
    BEZANT_KERNEL_INLINE static void exchange(Word& a, Word& b) {
        const Word old = a;
        if constexpr (distance == 1) {
            a = __builtin_shufflevector(old, b, 0, 8, 2, 10, 4, 12, 6, 14);
            b = __builtin_shufflevector(old, b, 1, 9, 3, 11, 5, 13, 7, 15);
        } else if constexpr (distance == 2) {
            a = __builtin_shufflevector(old, b, 0, 1, 8, 9, 4, 5, 12, 13);
            b = __builtin_shufflevector(old, b, 2, 3, 10, 11, 6, 7, 14, 15);
        } else {
            a = __builtin_shufflevector(old, b, 0, 1, 2, 3, 8, 9, 10, 11);
            b = __builtin_shufflevector(old, b, 4, 5, 6, 7, 12, 13, 14, 15);
        }
    }
    BEZANT_KERNEL_INLINE static void transpose(std::array<Word, 8>& words) {
#pragma GCC unroll 4
        for (std::size_t i = 0; i < 4; ++i) exchange<1>(words[2 * i], words[2 * i + 1]);
#pragma GCC unroll 4
        for (unsigned i = 0; i < 4; ++i)
            exchange<2>(words[i + i / 2 * 2], words[i + i / 2 * 2 + 2]);
#pragma GCC unroll 4
        for (std::size_t i = 0; i < 4; ++i) exchange<4>(words[i], words[i + 4]);
    }

    /// 2^255 is 19. A limb gets up to 77 lower halves, each below 2^52, and 95 doubled upper ones,
    /// each at most 2^51 + 2^20 for reduced factors. So it stays below 250 * 2^51.
    BEZANT_KERNEL_INLINE static Five fold(const std::array<Word, 10>& columns) {
        Five folded;
        for (unsigned i = 0; i < 5; ++i) {
            const Word above = columns[i + 5];
            folded[i] = columns[i] + above + (above << 1U) + (above << 4U);
        }
        return folded;
    }
    // The upper half of the product of limbs i and j has the weight 2 * 2^(51 (i + j + 1)).
    BEZANT_KERNEL_INLINE static Five product(const Five& a, const Five& b) {
        std::array<Word, 10> columns{};
#pragma GCC unroll 5
        for (unsigned i = 0; i < 5; ++i) {
#pragma GCC unroll 5
            for (unsigned j = 0; j < 5; ++j) Ifma::add_high(columns[i + j + 1], a[i], b[j]);
        }
#pragma GCC unroll 10
        for (unsigned i = 1; i < 10; ++i) columns[i] += columns[i];
#pragma GCC unroll 5
        for (unsigned i = 0; i < 5; ++i) {
#pragma GCC unroll 5
            for (unsigned j = 0; j < 5; ++j) Ifma::add_low(columns[i + j], a[i], b[j]);
        }
        return fold(columns);
    }
    /// The product of two different limbs counts twice.
    BEZANT_KERNEL_INLINE static Five square(const Five& a) {
        std::array<Word, 10> columns{};
#pragma GCC unroll 5
        for (unsigned i = 0; i < 4; ++i) {
#pragma GCC unroll 5
            for (unsigned j = i + 1; j < 5; ++j) Ifma::add_high(columns[i + j + 1], a[i], a[j]);
        }
#pragma GCC unroll 10
        for (unsigned i = 2; i < 9; ++i) columns[i] += columns[i];
#pragma GCC unroll 5
        for (unsigned i = 0; i < 5; ++i) Ifma::add_high(columns[2 * i + 1], a[i], a[i]);
#pragma GCC unroll 5
        for (unsigned i = 0; i < 4; ++i) {
#pragma GCC unroll 5
            for (unsigned j = i + 1; j < 5; ++j) Ifma::add_low(columns[i + j], a[i], a[j]);
        }
#pragma GCC unroll 10
        for (unsigned i = 1; i < 10; ++i) columns[i] += columns[i];
#pragma GCC unroll 5
        for (std::size_t i = 0; i < 5; ++i) Ifma::add_low(columns[2 * i], a[i], a[i]);
        return fold(columns);
    }
};

}  // namespace

}  // namespace bezant::signatures
