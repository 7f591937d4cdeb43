// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "core/base/bytes.hpp"
#include "core/crypto/sealed_box.hpp"
#include "core/crypto/secret.hpp"

namespace bezant {

// The two primitives behind sealed boxes (core/crypto/sealed_box.hpp), implemented by libsodium.

using SealKey = SecretBytes<32>;

/// Derives a key from a password with Argon2id version 1.3 and one lane (RFC 9106). Returns nothing
/// if there is not enough memory.
[[nodiscard]] std::optional<SealKey> argon2id(ByteView password, const SealSalt& salt,
                                              const SealCost& cost);

/// Encrypts the secret and appends an authenticator that covers it and the associated data.
[[nodiscard]] Bytes xchacha20_poly1305_encrypt(ByteView secret, const SealKey& key,
                                               const SealNonce& nonce, ByteView associated);

/// Decrypts a box, which must be at least as long as its authenticator. Returns nothing if the
/// authenticator does not match.
[[nodiscard]] std::optional<SecretBuffer> xchacha20_poly1305_decrypt(ByteView box,
                                                                     const SealKey& key,
                                                                     const SealNonce& nonce,
                                                                     ByteView associated);

}  // namespace bezant
