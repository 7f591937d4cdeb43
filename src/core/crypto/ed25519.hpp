// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <utility>

#include "core/base/bytes.hpp"
#include "core/crypto/secret.hpp"

namespace bezant {

/// A public key: the encoding of the point A (RFC 8032, section 5.1.5).
struct PublicKeyTag;
using PublicKey = FixedBytes<PublicKeyTag, 32>;

/// A signature: the encoding of the point R, then the scalar S as a little-endian number (RFC 8032,
/// section 5.1.6).
struct SignatureTag;
using Signature = FixedBytes<SignatureTag, 64>;

/// The 32 random bytes from which a key pair is derived ("private key" in RFC 8032).
using SecretSeed = SecretBytes<32>;

/// Signs with one key, wherever the key is held.
class Signer {
public:
    Signer() = default;
    virtual ~Signer() = default;

    [[nodiscard]] virtual PublicKey public_key() const = 0;
    /// Returns the signature of this message. It is deterministic, as RFC 8032 prescribes.
    [[nodiscard]] virtual Signature sign(ByteView message) const = 0;

protected:
    Signer(const Signer&) = default;
    Signer(Signer&&) = default;
    Signer& operator=(const Signer&) = default;
    Signer& operator=(Signer&&) = default;
};

/// A key pair. Its secret is wiped when it goes out of scope.
class SigningKey final : public Signer {
public:
    /// Derives the key pair of a seed. Every seed is valid. Costs about as much as a signature.
    [[nodiscard]] static SigningKey from_seed(const SecretSeed& seed);

    [[nodiscard]] PublicKey public_key() const override;
    [[nodiscard]] Signature sign(ByteView message) const override;

    /// Makes the same signature in less time. How long it takes, and which memory it
    /// reads, reveals the key to others on the same machine: only for keys that are no secrets, as
    /// those of a simulation. Six hours of iblock-30 take 1.14 times as long with `sign` (Zen 3).
    [[nodiscard]] Signature sign_openly(ByteView message) const;

private:
    SigningKey() = default;

    SecretBytes<64> seed_and_public_key_;
};

/// Signs with `SigningKey::sign_openly`.
class OpenSigner final : public Signer {
public:
    explicit OpenSigner(SigningKey key) : key_(std::move(key)) {}

    [[nodiscard]] PublicKey public_key() const override { return key_.public_key(); }
    [[nodiscard]] Signature sign(ByteView message) const override {
        return key_.sign_openly(message);
    }

private:
    SigningKey key_;
};

/// Returns whether the signature is valid. This is a consensus rule, so it is specified here in
/// full:
/// - A and R are canonical encodings of points (y < p), and neither has small order;
/// - S < L, the order of the base point;
/// - S B = R + k A, without the cofactor, with k = SHA-512(R || A || message) mod L.
/// Chalkias, Garillot and Nikolaenko, "Taming the many EdDSAs" (2020), discuss the edge cases.
/// Costs about 40 microseconds.
[[nodiscard]] bool verify(const PublicKey& key, ByteView message, const Signature& signature);

}  // namespace bezant
