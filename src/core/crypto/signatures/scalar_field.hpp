// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>

#include "core/base/wide.hpp"
#include "core/crypto/signatures/limb_bounds.hpp"

namespace bezant::signatures {

/// Arithmetic modulo p, one number at a time, for any processor. Fields with several lanes have
/// the same functions. Bounds are those of each limb (limb_bounds.hpp).
struct ScalarField {
    static constexpr unsigned lanes = 1;
    static constexpr LimbBounds bounds = scalar_bounds;
    using Word = std::uint64_t;

    /// A number that can be multiplied.
    using Element = Limbs;
    /// A product, or the sum of a few. Products are reduced here at once, so a few of them can be
    /// added without a carry.
    using Wide = Limbs;

    static Word broadcast(std::uint64_t value) { return value; }
    /// All bits of a lane that is zero, none of another.
    static Word is_zero(Word word) { return word == 0 ? ~Word{0} : 0; }
    static Element choose(Word mask, const Element& a, const Element& b) {
        return mask != 0 ? a : b;
    }
    /// Reads `count` numbers of each lane, and returns the first of all lanes, the second, and so
    /// on.
    template <std::size_t count>
    static std::array<Word, count> read(const std::array<const std::uint64_t*, 1>& from) {
        std::array<Word, count> words;
        std::copy_n(from[0], count, words.begin());
        return words;
    }
    template <std::size_t count>
    static void write(const std::array<Word, count>& words,
                      const std::array<std::uint64_t*, 1>& to) {
        std::ranges::copy(words, to[0]);
    }

    /// Takes reduced numbers, and returns at most factor_max.
    static Element sum(const Element& a, const Element& b) {
        CHECK_LIMBS(a, reduced_max);
        CHECK_LIMBS(b, reduced_max);
        return added(a, b);
    }
    /// Takes reduced numbers, and returns at most factor_max.
    static Element difference(const Element& a, const Element& b) {
        CHECK_LIMBS(a, reduced_max);
        CHECK_LIMBS(b, reduced_max);
        constexpr std::uint64_t twice = 2 * limb_mask;  // limbs of 2 p, the lowest has 36 less
        return {a[0] + twice - 36 - b[0], a[1] + twice - b[1], a[2] + twice - b[2],
                a[3] + twice - b[3], a[4] + twice - b[4]};
    }

    /// Takes at most factor_max, and returns at most product_max.
    static Wide product(const Element& a, const Element& b) {
        CHECK_LIMBS(a, bounds.factor_max);
        CHECK_LIMBS(b, bounds.factor_max);
        const Element b19 = {0, b[1] * 19, b[2] * 19, b[3] * 19, b[4] * 19};
        return carried({times(a[0], b[0]) + times(a[1], b19[4]) + times(a[2], b19[3]) +
                            times(a[3], b19[2]) + times(a[4], b19[1]),
                        times(a[0], b[1]) + times(a[1], b[0]) + times(a[2], b19[4]) +
                            times(a[3], b19[3]) + times(a[4], b19[2]),
                        times(a[0], b[2]) + times(a[1], b[1]) + times(a[2], b[0]) +
                            times(a[3], b19[4]) + times(a[4], b19[3]),
                        times(a[0], b[3]) + times(a[1], b[2]) + times(a[2], b[1]) +
                            times(a[3], b[0]) + times(a[4], b19[4]),
                        times(a[0], b[4]) + times(a[1], b[3]) + times(a[2], b[2]) +
                            times(a[3], b[1]) + times(a[4], b[0])});
    }
    /// Takes at most factor_max, and returns at most product_max.
    static Wide square(const Element& a) {
        CHECK_LIMBS(a, bounds.factor_max);
        const std::uint64_t a0 = a[0] * 2;
        const std::uint64_t a1 = a[1] * 2;
        const std::uint64_t a3 = a[3] * 19;
        const std::uint64_t a4 = a[4] * 19;
        return carried({times(a[0], a[0]) + times(a1, a4) + times(a[2] * 2, a3),
                        times(a0, a[1]) + times(a[2] * 2, a4) + times(a[3], a3),
                        times(a0, a[2]) + times(a[1], a[1]) + times(a[3] * 2, a4),
                        times(a0, a[3]) + times(a1, a[2]) + times(a[4], a4),
                        times(a0, a[4]) + times(a1, a[3]) + times(a[2], a[2])});
    }

    /// Takes a reduced number, and returns it to be used like a product.
    static Wide widen(const Element& a) {
        CHECK_LIMBS(a, reduced_max);
        return a;
    }
    /// Takes at most 2 product_max and product_max, and adds the limbs without a carry.
    static Wide plus(const Wide& a, const Wide& b) {
        CHECK_LIMBS(a, 2 * bounds.product_max);
        CHECK_LIMBS(b, bounds.product_max);
        return added(a, b);
    }
    /// Takes at most 3 product_max and 2 product_max, and returns at most wide_max.
    static Wide minus(const Wide& a, const Wide& b) {
        CHECK_LIMBS(a, 3 * bounds.product_max);
        CHECK_LIMBS(b, 2 * bounds.product_max);
        constexpr std::uint64_t multiple = 4 * limb_mask;  // limbs of 4 p, the lowest has 72 less
        return {a[0] + multiple - 72 - b[0], a[1] + multiple - b[1], a[2] + multiple - b[2],
                a[3] + multiple - b[3], a[4] + multiple - b[4]};
    }
    /// Takes at most wide_max, and returns at most factor_max. For a single product, it returns a
    /// reduced number.
    static Element factor(const Wide& a) {
        CHECK_LIMBS(a, bounds.wide_max);
        return a;
    }
    /// Takes any limbs, and returns a reduced number.
    static Element reduce(const Wide& a) {
        return {(a[0] & limb_mask) + (a[4] >> limb_bits) * 19,
                (a[1] & limb_mask) + (a[0] >> limb_bits), (a[2] & limb_mask) + (a[1] >> limb_bits),
                (a[3] & limb_mask) + (a[2] >> limb_bits), (a[4] & limb_mask) + (a[3] >> limb_bits)};
    }

private:
    static Limbs added(const Limbs& a, const Limbs& b) {
        return {a[0] + b[0], a[1] + b[1], a[2] + b[2], a[3] + b[3], a[4] + b[4]};
    }
    static bezant::Wide times(std::uint64_t a, std::uint64_t b) { return bezant::Wide{a} * b; }

    /// Carries twice, for all limbs at the same time. With factors of 2^54, the first column is at
    /// most 77 * 2^108 and the last 5 * 2^108, so no carry is above 95 * 2^57, which fits a word.
    static Element carried(const std::array<bezant::Wide, 5>& columns) {
        Element low;
        Element high;
        for (unsigned i = 0; i < 5; ++i) {
            low[i] = static_cast<std::uint64_t>(columns[i]) & limb_mask;
            high[i] = static_cast<std::uint64_t>(columns[i] >> limb_bits);
        }
        return reduce({low[0] + high[4] * 19, low[1] + high[0], low[2] + high[1], low[3] + high[2],
                       low[4] + high[3]});
    }
};

}  // namespace bezant::signatures
