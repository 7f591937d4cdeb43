// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "core/base/bytes.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/crypto/sealed_box.hpp"
#include "core/crypto/secret.hpp"

namespace bezant {

// The primitives behind sealed boxes (core/crypto/sealed_box.hpp) and a club's sealed names,
// implemented by libsodium.

using SealKey = SecretBytes<32>;

/// Derives a key from a password with Argon2id version 1.3 and one lane (RFC 9106). Returns nothing
/// if there is not enough memory.
[[nodiscard]] std::optional<SealKey> argon2id(ByteView password, const SealSalt& salt,
                                              const SealCost& cost);

/// Returns a secret that only the owners of two Ed25519 keys can compute: X25519 (RFC 7748) of
/// their Montgomery forms. Hash it before use. Returns nothing for an invalid public key.
[[nodiscard]] std::optional<SecretBytes<32>> shared_secret(const SecretSeed& own,
                                                           const PublicKey& other);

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
