// SPDX-License-Identifier: Apache-2.0
#pragma once

// The curve of Ed25519, for words that hold the limbs of one signature or of several side by side.
// Before a kernel file includes this, it defines BEZANT_KERNEL_TARGET, the attribute of every
// function that may use its processor's instructions.
#ifndef BEZANT_KERNEL_TARGET
#error "define BEZANT_KERNEL_TARGET first"
#endif
#define BEZANT_KERNEL_INLINE BEZANT_KERNEL_TARGET [[gnu::always_inline]] inline

#include "core/crypto/signatures/limb_bounds.hpp"

namespace bezant::signatures {

// Each kernel has its own copy: with another target, the same source is another function.
namespace {

/// 2 d, where d = -121665/121666 is the constant of the curve (RFC 8032, section 5.1).
constexpr Limbs twice_d{0x69b9426b2f159, 0x35050762add7a, 0x3cf44c0038052, 0x6738cc7407977,
                        0x2406d9dc56dff};
constexpr Limbs curve_d{0x34dca135978a3, 0x1a8283b156ebd, 0x5e7a26001c029, 0x739c663a03cbb,
                        0x52036cee2b6ff};
/// A square root of -1.
constexpr Limbs root_of_minus_one{0x61b274a0ea0b0, 0x0d5a5fc8f189d, 0x7ef5e9cbd0c60,
                                  0x78595a6804c9e, 0x2b8324804fc1d};

/// Arithmetic on points -x^2 + y^2 = 1 + d x^2 y^2. `Field` calculates modulo p. It has the types
/// Word (one 64-bit number a lane), Element (a number that can be multiplied) and Wide (a product,
/// or a sum of a few, that has not been reduced); what each function does is said in
/// scalar_field.hpp. The coordinates of a point are reduced numbers, and those of an addend can be
/// multiplied.
template <class Field>
struct Curve {
    using Word = typename Field::Word;
    using Element = typename Field::Element;
    using Wide = typename Field::Wide;

    /// Extended coordinates: x = X/Z, y = Y/Z, T = X Y/Z (Hisil, Wong, Carter, Dawson: "Twisted
    /// Edwards curves revisited", 2008).
    struct Point {
        Element x, y, z, t;
    };

    /// A point to be added: Y + X, Y - X, 2 d T and 2 Z.
    struct Addend {
        Element sum, difference, t, z;
    };

    /// Takes at most factor_max, and returns a reduced number.
    BEZANT_KERNEL_INLINE static Element multiply(const Element& a, const Element& b) {
        return Field::factor(Field::product(a, b));
    }
    /// Takes at most factor_max, and returns a reduced number.
    BEZANT_KERNEL_INLINE static Element square(const Element& a) {
        return Field::factor(Field::square(a));
    }
    BEZANT_KERNEL_INLINE static Element constant(const Limbs& limbs) {
        Element element;
        for (unsigned i = 0; i < 5; ++i) element[i] = Field::broadcast(limbs[i]);
        return element;
    }

    /// The last step of every formula.
    template <bool with_t>
    BEZANT_KERNEL_INLINE static void set_point(Point& point, const Element& e, const Element& f,
                                               const Element& g, const Element& h) {
        point.x = multiply(e, f);
        point.y = multiply(g, h);
        point.z = multiply(f, g);
        if constexpr (with_t) point.t = multiply(e, h);
    }

    /// dbl-2008-hwcd of the Explicit-Formulas Database, with all signs turned.
    template <bool with_t>
    BEZANT_KERNEL_TARGET [[gnu::noinline]] static void double_point(Point& point) {
        const Wide a = Field::square(point.x);
        const Wide b = Field::square(point.y);
        const Wide c = Field::square(point.z);
        const Wide h = Field::plus(a, b);
        const Wide e = Field::minus(Field::square(Field::sum(point.x, point.y)), h);
        const Wide f = Field::minus(Field::plus(Field::plus(c, c), a), b);
        set_point<with_t>(point, Field::factor(e), Field::factor(f),
                          Field::factor(Field::minus(b, a)), Field::factor(h));
    }

    /// add-2008-hwcd-3, which is right for all pairs of points of the curve. For others it can give
    /// Z = 0, as doubling can. `has_z` is false for an addend with Z = 1.
    template <bool with_t, bool has_z>
    BEZANT_KERNEL_TARGET [[gnu::noinline]] static void add(Point& point, const Addend& addend) {
        const Wide a = Field::product(Field::difference(point.y, point.x), addend.difference);
        const Wide b = Field::product(Field::sum(point.y, point.x), addend.sum);
        const Wide c = Field::product(point.t, addend.t);
        Wide d;
        if constexpr (has_z) {
            d = Field::product(point.z, addend.z);
        } else {
            d = Field::plus(Field::widen(point.z), Field::widen(point.z));
        }
        set_point<with_t>(point, Field::factor(Field::minus(b, a)),
                          Field::factor(Field::minus(d, c)), Field::factor(Field::plus(d, c)),
                          Field::factor(Field::plus(b, a)));
    }

    BEZANT_KERNEL_TARGET [[gnu::noinline]] static Addend addend_of(const Point& point) {
        const Wide x = Field::widen(point.x);
        const Wide y = Field::widen(point.y);
        const Wide z = Field::widen(point.z);
        return {.sum = Field::reduce(Field::plus(y, x)),
                .difference = Field::reduce(Field::minus(y, x)),
                .t = multiply(point.t, constant(twice_d)),
                .z = Field::reduce(Field::plus(z, z))};
    }

    /// Squares `count` times.
    BEZANT_KERNEL_TARGET [[gnu::noinline]] static Element square_often(Element a, unsigned count) {
        for (unsigned i = 0; i < count; ++i) a = square(a);
        return a;
    }

    struct Powers {
        Element eleventh;  ///< a^11
        Element long_one;  ///< a^(2^250 - 1)
    };
    /// The order of steps is that of Bernstein: "Curve25519", 2006.
    BEZANT_KERNEL_TARGET [[gnu::noinline]] static Powers powers_of(const Element& a) {
        const Element second = square(a);
        const Element ninth = multiply(square_often(second, 2), a);
        const Element eleventh = multiply(ninth, second);
        const Element ones5 = multiply(square(eleventh), ninth);
        const Element ones10 = multiply(square_often(ones5, 5), ones5);
        const Element ones20 = multiply(square_often(ones10, 10), ones10);
        const Element ones40 = multiply(square_often(ones20, 20), ones20);
        const Element ones50 = multiply(square_often(ones40, 10), ones10);
        const Element ones100 = multiply(square_often(ones50, 50), ones50);
        const Element ones200 = multiply(square_often(ones100, 100), ones100);
        return {eleventh, multiply(square_often(ones200, 50), ones50)};
    }
    /// a^(p - 2), which is 1/a, or 0 for 0.
    BEZANT_KERNEL_TARGET static Element inverse(const Element& a) {
        const Powers powers = powers_of(a);
        return multiply(square_often(powers.long_one, 5), powers.eleventh);
    }
    /// a^((p - 5)/8), from which a square root follows (RFC 8032, section 5.1.3).
    BEZANT_KERNEL_TARGET static Element root_power(const Element& a) {
        return multiply(square_often(powers_of(a).long_one, 2), a);
    }

    /// Takes a reduced number, and returns its only representation below p, with limbs of 51 bits.
    BEZANT_KERNEL_TARGET static Element canonical(Element limbs) {
        CHECK_LIMBS(limbs, reduced_max);
        carry(limbs);
        carry(limbs);
        // Adding 19 gives a carry out of the highest limb if the number is at least p.
        Word above = (limbs[0] + 19) >> limb_bits;
        for (unsigned i = 1; i < 5; ++i) above = (limbs[i] + above) >> limb_bits;
        limbs[0] += above * 19;
        for (unsigned i = 0; i < 4; ++i) {
            limbs[i + 1] += limbs[i] >> limb_bits;
            limbs[i] &= limb_mask;
        }
        limbs[4] &= limb_mask;
        return limbs;
    }
    BEZANT_KERNEL_INLINE static void carry(Element& limbs) {
        for (unsigned i = 0; i < 4; ++i) {
            limbs[i + 1] += limbs[i] >> limb_bits;
            limbs[i] &= limb_mask;
        }
        limbs[0] += (limbs[4] >> limb_bits) * 19;
        limbs[4] &= limb_mask;
    }
    /// Takes and returns a reduced number.
    BEZANT_KERNEL_INLINE static Element negative(const Element& a) {
        return Field::reduce(Field::minus(Field::widen(constant({})), Field::widen(a)));
    }

    /// Sets x and T of a point of which y is known, and Z is 1, with the wanted lowest bit of x.
    /// Returns all bits set in the lanes where the curve has such a point, and none in the others
    /// (RFC 8032, section 5.1.3).
    BEZANT_KERNEL_TARGET [[gnu::noinline]] static Word complete(Point& point,
                                                                const Word& lowest_bit) {
        const Wide one = Field::widen(constant({1}));
        const Element y2 = square(point.y);
        const Element u = Field::reduce(Field::minus(Field::widen(y2), one));
        const Element v = Field::reduce(Field::plus(Field::product(y2, constant(curve_d)), one));
        const Element v3 = multiply(square(v), v);
        const Element uv3 = multiply(u, v3);
        const Element root = multiply(uv3, root_power(multiply(uv3, multiply(v3, v))));
        // Where u/v has a root, v root^2 is u or -u.
        const Wide vx2 = Field::widen(multiply(square(root), v));
        const Word is_root = is_zero(Field::minus(vx2, Field::widen(u)));
        const Word is_other = is_zero(Field::plus(vx2, Field::widen(u)));
        const Element x = Field::choose(is_root, root, multiply(root, constant(root_of_minus_one)));
        const Word has_bit = Field::is_zero((canonical(x)[0] ^ lowest_bit) & 1);
        point.x = Field::choose(has_bit, x, negative(x));
        point.t = multiply(point.x, point.y);
        return is_root | is_other;
    }
    /// Takes any limbs, and returns all bits set in the lanes that hold a multiple of p.
    BEZANT_KERNEL_INLINE static Word is_zero(const Wide& a) {
        const Element limbs = canonical(Field::reduce(a));
        return Field::is_zero(limbs[0] | limbs[1] | limbs[2] | limbs[3] | limbs[4]);
    }
};

}  // namespace

}  // namespace bezant::signatures
