// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>

#include "core/crypto/mining/sha256_words.hpp"

namespace bezant::mining {

// Most words of both messages that a nonce search hashes are the same for every nonce. What follows
// from them is computed once for all nonces.

/// Words of a message schedule: bit t stands for word t.
using WordSet = std::uint64_t;

constexpr bool contains(WordSet words, std::size_t word) { return (words >> word & 1U) != 0; }

/// Returns the known words among the first 32 of a schedule, given those of the message. Word t is
/// made of words t - 2, t - 7, t - 15 and t - 16 (FIPS 180-4, section 6.2.2).
constexpr WordSet with_followers(WordSet known) {
    for (std::size_t t = 16; t < 32; ++t) {
        const bool follows = contains(known, t - 2) && contains(known, t - 7) &&
                             contains(known, t - 15) && contains(known, t - 16);
        known |= WordSet{follows} << t;
    }
    return known;
}

/// The last 16 bytes of a header and their padding: all but word 3, the nonce, are known.
inline constexpr WordSet known_in_header = with_followers(0xfff7);
/// A hash and its padding: only the padding is known.
inline constexpr WordSet known_in_hash = with_followers(0xff00);

constexpr std::uint32_t small_sigma0(std::uint32_t x) {
    return std::rotr(x, 7) ^ std::rotr(x, 18) ^ x >> 3U;
}
constexpr std::uint32_t small_sigma1(std::uint32_t x) {
    return std::rotr(x, 17) ^ std::rotr(x, 19) ^ x >> 10U;
}

/// Returns what is known of the first 32 words of a message's schedule. Of a word that depends on
/// unknown ones, that is the sum of its other terms. Unknown words of the message must be 0.
constexpr KnownParts known_parts(const Block& message, WordSet known) {
    KnownParts parts{};
    for (std::size_t t = 0; t < 16; ++t) parts[t] = message[t];
    const auto part = [&](std::size_t t) { return contains(known, t) ? parts[t] : 0; };
    for (std::size_t t = 16; t < 32; ++t) {
        parts[t] =
            small_sigma1(part(t - 2)) + part(t - 7) + small_sigma0(part(t - 15)) + part(t - 16);
    }
    return parts;
}

inline constexpr KnownParts parts_of_hash = known_parts(
    {0, 0, 0, 0, 0, 0, 0, 0, padding_bit, 0, 0, 0, 0, 0, 0, hash_length_bits}, known_in_hash);

}  // namespace bezant::mining
