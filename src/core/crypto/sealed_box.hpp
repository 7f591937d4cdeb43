// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/crypto/secret.hpp"

namespace bezant {

// A sealed box protects a secret with a password: Argon2id (RFC 9106) derives a key from the
// password, and XChaCha20-Poly1305 (draft-irtf-cfrg-xchacha-03) encrypts and authenticates with it.
// The bytes of a box look random. Cost, salt and nonce are stored next to it in the clear.

/// The cost of trying one password: Argon2id makes this many passes over this much memory, with one
/// lane.
struct SealCost {
    std::uint32_t passes = 0;
    std::uint32_t memory_kib = 0;

    friend bool operator==(const SealCost&, const SealCost&) = default;
};

/// The cost of new boxes: libsodium's MODERATE, three passes over 256 MiB, about half a second.
/// Each box stores its cost, so this default may rise and old boxes still open.
inline constexpr SealCost seal_cost_default{3, 262'144};

/// The bounds of a box's cost: at least what Argon2id needs, and at most sixteen passes over 1 GiB
/// (ten seconds), so that a hostile file can exhaust neither memory nor patience.
inline constexpr SealCost seal_cost_min{1, 8};
inline constexpr SealCost seal_cost_max{16, 1'048'576};
/// Returns whether the cost is within these bounds.
[[nodiscard]] constexpr bool is_acceptable(const SealCost& cost) {
    return cost.passes >= seal_cost_min.passes && cost.passes <= seal_cost_max.passes &&
           cost.memory_kib >= seal_cost_min.memory_kib &&
           cost.memory_kib <= seal_cost_max.memory_kib;
}

/// Salt and nonce are random bytes, drawn anew for each box. The salt makes equal passwords lead to
/// different keys. A nonce must never be used twice with one key.
struct SealSaltTag;
using SealSalt = FixedBytes<SealSaltTag, 16>;
struct SealNonceTag;
using SealNonce = FixedBytes<SealNonceTag, 24>;

/// What is needed, besides the password, to open a box.
struct SealLock {
    SealCost cost;
    SealSalt salt;
    SealNonce nonce;

    friend bool operator==(const SealLock&, const SealLock&) = default;
};

/// A box is longer than its secret by the size of its authenticator.
inline constexpr std::size_t seal_overhead_bytes = 16;

enum class SealError : Byte {
    /// The password is wrong, or a byte of box, lock or associated data was altered. These cannot
    /// be told apart: a check that could tell would be a second, weaker lock.
    wrong_password_or_altered,
    too_short,      ///< shorter than an authenticator
    out_of_memory,  ///< the machine lacks the memory that the cost requires
};

/// Describes the error in plain English, without a full stop.
[[nodiscard]] std::string_view to_text(SealError error);

/// Seals a secret. `associated` is authenticated but not stored in the box; opening the box needs
/// the same bytes. The cost must be within its bounds. Fails only if memory runs out.
[[nodiscard]] Result<Bytes, SealError> seal(ByteView secret, ByteView password,
                                            const SealLock& lock, ByteView associated);

/// Opens a box and returns its secret. The cost must be within its bounds, so check the cost of a
/// file from outside first.
[[nodiscard]] Result<SecretBuffer, SealError> open_sealed(ByteView box, ByteView password,
                                                          const SealLock& lock,
                                                          ByteView associated);

}  // namespace bezant
