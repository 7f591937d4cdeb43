// SPDX-License-Identifier: Apache-2.0
#include "core/rules/asert.hpp"

#include <algorithm>

#include "core/base/check.hpp"

namespace bezant {

namespace {

__extension__ using SignedWide = __int128;

constexpr unsigned radix_bits = 16;
constexpr std::int64_t radix = 1 << radix_bits;
constexpr unsigned mantissa_bits_max = 23;

/// The anchor's target is multiplied by 2^(doublings + fraction / radix).
struct Exponent {
    std::int64_t doublings = 0;  ///< may be negative
    std::uint64_t fraction = 0;  ///< below radix
};

/// After this many doublings or halvings, every target is at one end of its range.
constexpr std::int64_t doublings_max = 512;

/// As specified, the division rounds towards zero, and the split towards minus infinity.
Exponent exponent_of(const AsertRule& rule, const AsertPosition& position) {
    const SignedWide ideal = static_cast<SignedWide>(rule.ideal_seconds) *
                             (static_cast<SignedWide>(position.height_delta) + 1);
    const SignedWide exponent = (position.time_delta - ideal) * radix / rule.half_life_seconds;
    const SignedWide doublings = exponent >> radix_bits;
    if (doublings > doublings_max) return {doublings_max, 0};
    if (doublings < -doublings_max) return {-doublings_max, 0};
    return {static_cast<std::int64_t>(doublings),
            static_cast<std::uint64_t>(exponent - doublings * radix)};
}

/// Approximates radix * 2^(fraction / radix) by the specified cubic, for a fraction below radix.
/// The sum is at most 18,446,563,080,438,344,768, which is below 2^64.
std::uint64_t power_of_two_of(std::uint64_t fraction) {
    const std::uint64_t polynomial = 195'766'423'245'049ULL * fraction +
                                     971'821'376ULL * fraction * fraction +
                                     5'127ULL * fraction * fraction * fraction + (1ULL << 47U);
    return static_cast<std::uint64_t>(radix) + (polynomial >> 48U);
}

/// value * 2^exponent rounded down, or the greatest number if that does not fit.
Uint256 scaled(std::uint64_t value, std::int64_t exponent) {
    const Uint256 wide{value};
    if (exponent <= 0) return wide >> static_cast<unsigned>(-exponent);
    if (exponent + wide.bit_length() > 256) return Uint256::max();
    return wide << static_cast<unsigned>(exponent);
}

}  // namespace

CompactTarget asert_target(const AsertRule& rule, const AsertPosition& position) {
    CHECK(rule.half_life_seconds > 0, "a network that adjusts its target has a half life");
    const auto anchor = target_from_compact(rule.anchor);
    const auto limit = target_from_compact(rule.limit);
    CHECK(anchor && limit, "the targets of a network's parameters are well formed");

    // A compact target has few significant bits. Without the zeros below them, the product fits
    // into 64 bits.
    const unsigned bits = anchor->bit_length();
    const unsigned zeros = bits > mantissa_bits_max ? bits - mantissa_bits_max : 0;
    const std::uint64_t mantissa = (*anchor >> zeros).low64();

    const Exponent exponent = exponent_of(rule, position);
    const std::uint64_t product = mantissa * power_of_two_of(exponent.fraction);
    const Uint256 target =
        scaled(product, exponent.doublings + static_cast<std::int64_t>(zeros) - radix_bits);
    return compact_from_target(std::clamp(target, Uint256{1}, *limit));
}

}  // namespace bezant
