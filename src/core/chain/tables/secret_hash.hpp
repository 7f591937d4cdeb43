// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <bit>
#include <cstdint>

#include "core/base/bytes.hpp"
#include "core/base/random.hpp"

namespace bezant {

/// Hashes an id that a peer may have invented, for a hash table. The hash covers all bytes and a
/// secret, which makes ids that collide hard to find. It is not a cryptographic hash.
template <class Tag>
[[nodiscard]] std::uint64_t secret_hash(std::uint64_t secret, const FixedBytes<Tag, 32>& id) {
    std::uint64_t hash = mix_bits(secret);
    for (const std::uint64_t word : std::bit_cast<std::array<std::uint64_t, 4>>(id.bytes))
        hash = mix_bits(hash ^ word);
    return hash;
}

}  // namespace bezant
