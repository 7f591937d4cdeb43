// SPDX-License-Identifier: Apache-2.0
// The division steps of Bernstein and Yang ("Fast constant-time gcd computation and modular
// inversion"), as github.com/sipa/safegcd-bounds gives them.
// A step maps (delta, f, g), with an odd f, to
//
//     (1 - delta, g, (g - f) / 2)            if delta > 0 and g is odd,
//     (1 + delta, f, (g + (g mod 2) f) / 2)  otherwise.
//
// From (1, p, x) the steps lead to g = 0 and f = 1 or -1. The next n steps depend only on the
// lowest n bits. So 51 steps are made on one limb, and then applied to the whole numbers.
#include "crypto/signatures/open_inverse.hpp"

#include <algorithm>
#include <bit>
#include <tuple>
#include <utility>

#include "crypto/signatures/scalar_field.hpp"

namespace bezant::signatures {

namespace {

__extension__ using SignedWide = __int128;

/// Like Limbs, but the highest limb has a sign and may have more bits.
using SignedLimbs = std::array<std::int64_t, 5>;

constexpr std::int64_t full_limb = limb_mask;
constexpr SignedLimbs modulus{full_limb - 18, full_limb, full_limb, full_limb, full_limb};

constexpr std::uint64_t inverse_of_19 = 0x86bca1af286bca1b;  // modulo 2^64
static_assert(inverse_of_19 * 19 == 1);

/// The weights with which f and g add up to 2^51 times a later f or g. The sum of their magnitudes
/// is at most 2^51.
struct Weights {
    std::int64_t of_f = 0;
    std::int64_t of_g = 0;
};

/// Makes 51 steps on the lowest limbs. Returns the weights for the new f and the new g.
std::pair<Weights, Weights> make_steps(int& delta, std::uint64_t f, std::uint64_t g) {
    Weights for_f{1, 0};
    Weights for_g{0, 1};
    for (int left = limb_bits;;) {
        const int halvings = std::countr_zero(g | std::uint64_t{1} << left);
        g >>= halvings;
        for_f = {for_f.of_f << halvings, for_f.of_g << halvings};
        delta += halvings;
        left -= halvings;
        if (left == 0) return {for_f, for_g};
        if (delta > 0) {
            delta = -delta;
            f = std::exchange(g, -f);
            for_f = std::exchange(for_g, {-for_f.of_f, -for_f.of_g});
        }
        // The next 1 - delta steps keep f, and add the multiple of it that clears as many bits of
        // g. The inverse of f modulo 64 is f (2 - f f).
        const int bits = std::min({1 - delta, left, 6});
        const std::uint64_t multiple = (g * f * (f * f - 2)) & ((std::uint64_t{1} << bits) - 1);
        g += multiple * f;
        for_g.of_f += static_cast<std::int64_t>(multiple) * for_f.of_f;
        for_g.of_g += static_cast<std::int64_t>(multiple) * for_f.of_g;
    }
}

/// Returns the weighted sum divided by 2^51. If the division would leave a rest, a multiple of p is
/// added first, which adds less than p to the result.
SignedLimbs weighted_sum(Weights weights, const SignedLimbs& f, const SignedLimbs& g) {
    const auto column = [&](unsigned i) {
        return SignedWide{weights.of_f} * f[i] + SignedWide{weights.of_g} * g[i];
    };
    const auto multiple = static_cast<std::int64_t>(
        (static_cast<std::uint64_t>(column(0)) * inverse_of_19) & limb_mask);
    SignedWide carry = (column(0) - SignedWide{19} * multiple) >> limb_bits;
    SignedLimbs sum;
    for (unsigned i = 0; i < 4; ++i) {
        carry += column(i + 1);
        sum[i] = static_cast<std::int64_t>(carry) & full_limb;
        carry >>= limb_bits;
    }
    sum[4] = static_cast<std::int64_t>(carry) + multiple;
    return sum;
}

/// Returns `sign` times a number whose magnitude is below 64 p, modulo p.
Limbs without_sign(const SignedLimbs& number, std::int64_t sign) {
    Limbs limbs;
    for (unsigned i = 0; i < 5; ++i)
        limbs[i] = static_cast<std::uint64_t>(sign * number[i] + 64 * modulus[i]);
    return ScalarField::reduce(limbs);
}

}  // namespace

// There are at most 15 rounds, so the factors stay below 16 p.
Limbs open_inverse(const Limbs& number) {
    CHECK_LIMBS(number, limb_mask);
    int delta = 1;
    SignedLimbs f = modulus;
    auto g = std::bit_cast<SignedLimbs>(number);
    // Modulo p, f and g are the number times these factors.
    SignedLimbs f_factor{0};
    SignedLimbs g_factor{1};
    while (g != SignedLimbs{}) {
        const auto [for_f, for_g] =
            make_steps(delta, static_cast<std::uint64_t>(f[0]), static_cast<std::uint64_t>(g[0]));
        std::tie(f, g) = std::pair{weighted_sum(for_f, f, g), weighted_sum(for_g, f, g)};
        std::tie(f_factor, g_factor) = std::pair{weighted_sum(for_f, f_factor, g_factor),
                                                 weighted_sum(for_g, f_factor, g_factor)};
    }
    return without_sign(f_factor, f[4] < 0 ? -1 : 1);
}

}  // namespace bezant::signatures
