// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>

#include "core/base/bytes.hpp"

namespace bezant::signatures {

// Numbers modulo p = 2^255 - 19 as five limbs of 51 bits, the least significant one first. All
// numbers here are public, so the time that a calculation takes may depend on them.

inline constexpr unsigned limb_bits = 51;
inline constexpr std::uint64_t limb_mask = (std::uint64_t{1} << limb_bits) - 1;
using Limbs = std::array<std::uint64_t, 5>;

/// A little-endian number of 256 bits.
using Words = std::array<std::uint64_t, 4>;

/// Reads 32 bytes as a little-endian number.
constexpr Words words_of(std::span<const Byte, 32> bytes) {
    Words words{};
    for (unsigned i = 0; i < 32; ++i) words[i / 8] |= std::uint64_t{bytes[i]} << i % 8 * 8;
    return words;
}

/// Returns the lower 255 bits of a number.
constexpr Limbs limbs_of(const Words& words) {
    return {words[0] & limb_mask, (words[0] >> 51U | words[1] << 13U) & limb_mask,
            (words[1] >> 38U | words[2] << 26U) & limb_mask,
            (words[2] >> 25U | words[3] << 39U) & limb_mask, words[3] >> 12U & limb_mask};
}

/// Writes a number below 2^255, and one bit above it.
constexpr std::array<Byte, 32> encoded(const Limbs& limbs, std::uint64_t highest_bit) {
    const Words words{limbs[0] | limbs[1] << 51U, limbs[1] >> 13U | limbs[2] << 38U,
                      limbs[2] >> 26U | limbs[3] << 25U,
                      limbs[3] >> 39U | limbs[4] << 12U | highest_bit << 63U};
    std::array<Byte, 32> bytes{};
    for (unsigned i = 0; i < 32; ++i) bytes[i] = static_cast<Byte>(words[i / 8] >> i % 8 * 8);
    return bytes;
}

}  // namespace bezant::signatures
