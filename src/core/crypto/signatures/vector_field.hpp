// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/crypto/signatures/curve.hpp"

namespace bezant::signatures {

namespace {

/// Numbers modulo p side by side, of five limbs each. `Processor` defines what differs between
/// processors: Word, how reduced numbers are multiplied, and how lanes are transposed.
/// Bounds are those of each limb (limb_bounds.hpp).
template <class Processor>
struct VectorField : Processor {
    static constexpr LimbBounds bounds = vector_bounds;
    using Word = typename Processor::Word;
    using Element = std::array<Word, 5>;
    using Wide = std::array<Word, 5>;

    BEZANT_KERNEL_INLINE static Word broadcast(std::uint64_t value) { return Word{} + value; }
    BEZANT_KERNEL_INLINE static Word is_zero(const Word& word) {
        return reinterpret_cast<Word>(word == 0);
    }
    BEZANT_KERNEL_INLINE static Element choose(const Word& mask, const Element& a,
                                               const Element& b) {
        Element chosen;
        for (unsigned i = 0; i < 5; ++i) chosen[i] = mask ? a[i] : b[i];
        return chosen;
    }
    /// Reads `count` numbers of each lane, and returns the first of all lanes, the second, and so
    /// on.
    template <std::size_t count>
    BEZANT_KERNEL_INLINE static std::array<Word, count> read(
        const std::array<const std::uint64_t*, Processor::lanes>& from) {
        static_assert(count % Processor::lanes == 0);
        std::array<Word, count> words;
#pragma GCC unroll 8
        for (std::size_t first = 0; first < count; first += Processor::lanes) {
            std::array<Word, Processor::lanes> block;
#pragma GCC unroll 8
            for (unsigned i = 0; i < Processor::lanes; ++i)
                __builtin_memcpy(&block[i], from[i] + first, sizeof(Word));
            Processor::transpose(block);
#pragma GCC unroll 8
            for (unsigned i = 0; i < Processor::lanes; ++i) words[first + i] = block[i];
        }
        return words;
    }
    /// The reverse of `read`.
    template <std::size_t count>
    BEZANT_KERNEL_INLINE static void write(const std::array<Word, count>& words,
                                           const std::array<std::uint64_t*, Processor::lanes>& to) {
        static_assert(count % Processor::lanes == 0);
#pragma GCC unroll 8
        for (std::size_t first = 0; first < count; first += Processor::lanes) {
            std::array<Word, Processor::lanes> block;
#pragma GCC unroll 8
            for (unsigned i = 0; i < Processor::lanes; ++i) block[i] = words[first + i];
            Processor::transpose(block);
#pragma GCC unroll 8
            for (unsigned i = 0; i < Processor::lanes; ++i)
                __builtin_memcpy(to[i] + first, &block[i], sizeof(Word));
        }
    }

    /// Takes and returns reduced numbers.
    BEZANT_KERNEL_INLINE static Element sum(const Element& a, const Element& b) {
        CHECK_LIMBS(a, reduced_max);
        CHECK_LIMBS(b, reduced_max);
        return reduce(added(a, b));
    }
    /// Takes and returns reduced numbers.
    BEZANT_KERNEL_INLINE static Element difference(const Element& a, const Element& b) {
        CHECK_LIMBS(a, reduced_max);
        CHECK_LIMBS(b, reduced_max);
        return reduce(plus_multiple<2>(a, b));
    }

    /// Takes reduced numbers, and returns at most product_max.
    BEZANT_KERNEL_INLINE static Wide product(const Element& a, const Element& b) {
        CHECK_LIMBS(a, bounds.factor_max);
        CHECK_LIMBS(b, bounds.factor_max);
        return Processor::product(a, b);
    }
    /// Takes a reduced number, and returns at most product_max.
    BEZANT_KERNEL_INLINE static Wide square(const Element& a) {
        CHECK_LIMBS(a, bounds.factor_max);
        return Processor::square(a);
    }

    /// Takes a reduced number, and returns it to be used like a product.
    BEZANT_KERNEL_INLINE static Wide widen(const Element& a) {
        CHECK_LIMBS(a, reduced_max);
        return a;
    }
    /// Takes at most 2 product_max and product_max, and adds the limbs without a carry.
    BEZANT_KERNEL_INLINE static Wide plus(const Wide& a, const Wide& b) {
        CHECK_LIMBS(a, 2 * bounds.product_max);
        CHECK_LIMBS(b, bounds.product_max);
        return added(a, b);
    }
    /// Takes at most 3 product_max and 2 product_max, and returns at most wide_max.
    BEZANT_KERNEL_INLINE static Wide minus(const Wide& a, const Wide& b) {
        CHECK_LIMBS(a, 3 * bounds.product_max);
        CHECK_LIMBS(b, 2 * bounds.product_max);
        return plus_multiple<1024>(a, b);
    }

    /// Takes at most wide_max, and returns a reduced number.
    BEZANT_KERNEL_INLINE static Element factor(const Wide& a) {
        CHECK_LIMBS(a, bounds.wide_max);
        return reduce(a);
    }
    /// Takes any limbs, and returns a reduced number. All limbs at the same time give what they
    /// have above 51 bits to the next one.
    BEZANT_KERNEL_INLINE static Element reduce(const Wide& a) {
        Element reduced;
        const Word above = a[4] >> limb_bits;
        reduced[0] = (a[0] & limb_mask) + above + (above << 1U) + (above << 4U);
        for (unsigned i = 1; i < 5; ++i) reduced[i] = (a[i] & limb_mask) + (a[i - 1] >> limb_bits);
        return reduced;
    }

private:
    BEZANT_KERNEL_INLINE static Wide added(const Wide& a, const Wide& b) {
        Wide sum;
        for (unsigned i = 0; i < 5; ++i) sum[i] = a[i] + b[i];
        return sum;
    }
    /// Returns a + factor p - b. No limb of b may be above that of factor p.
    template <std::uint64_t factor>
    BEZANT_KERNEL_INLINE static Wide plus_multiple(const Wide& a, const Wide& b) {
        Wide difference;
        difference[0] = a[0] + (limb_mask - 18) * factor - b[0];
        for (unsigned i = 1; i < 5; ++i) difference[i] = a[i] + limb_mask * factor - b[i];
        return difference;
    }
};

}  // namespace

}  // namespace bezant::signatures
