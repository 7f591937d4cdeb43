// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <string_view>

#include "core/base/bytes.hpp"

namespace bezant {

/// The output of SHA-256, first byte first.
struct Hash256Tag;
using Hash256 = FixedBytes<Hash256Tag, 32>;

/// The output of SHA-512, first byte first.
struct Hash512Tag;
using Hash512 = FixedBytes<Hash512Tag, 64>;

/// Computes SHA-256 (FIPS 180-4). Costs 40 ns for each 64 bytes if the processor has instructions
/// for it, and six times as much otherwise.
[[nodiscard]] Hash256 sha256(ByteView message);

/// Computes SHA-256 of SHA-256, as Bitcoin hashes its headers.
[[nodiscard]] Hash256 double_sha256(ByteView message);

/// Computes SHA-256 of a message that arrives in pieces. A copy continues from the same point,
/// which saves hashing a common beginning again.
class Sha256 {
public:
    Sha256();

    Sha256& update(ByteView piece);

    /// Returns the hash of all pieces so far. More pieces may follow.
    [[nodiscard]] Hash256 finish() const;

private:
    static constexpr std::size_t state_size_bytes = 112;
    alignas(8) std::array<std::byte, state_size_bytes> state_;
};

/// Hashes a message so that the result never equals that of another tag (BIP 340, "Tagged Hashes"):
/// SHA-256(SHA-256(tag) || SHA-256(tag) || message).
[[nodiscard]] Hash256 tagged_hash(std::string_view tag, ByteView message);

/// Returns the state of a tagged hash before the first byte of the message. Making it costs two
/// compressions, so code that often hashes under one tag keeps the state and copies it.
[[nodiscard]] Sha256 tagged_hasher(std::string_view tag);

/// Computes SHA-512 (FIPS 180-4).
[[nodiscard]] Hash512 sha512(ByteView message);

/// Computes HMAC-SHA512 (RFC 2104) with a key of any length.
[[nodiscard]] Hash512 hmac_sha512(ByteView key, ByteView message);

}  // namespace bezant
