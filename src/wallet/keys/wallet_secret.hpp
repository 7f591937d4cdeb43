// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "core/base/result.hpp"
#include "core/crypto/sealed_box.hpp"
#include "core/crypto/secret.hpp"

namespace bezant::keys {

/// The maximum length of a wallet's passphrase.
inline constexpr std::size_t passphrase_bytes_max = 128;

/// The secret that a person writes down: the entropy of the words (BIP 39) and the passphrase. Both
/// must be valid (core/crypto/mnemonic.hpp). All keys are derived from it.
struct WalletSecret {
    SecretBuffer entropy;
    SecretBuffer passphrase;

    /// Returns the seed for Keyring::unlock. Takes about 3 ms.
    [[nodiscard]] SecretBytes<64> seed() const;
};

/// Why a secret could not be sealed or opened.
enum class SecretError : Byte {
    wrong_password_or_altered,  ///< these cannot be told apart
    out_of_memory,              ///< the machine lacks the memory that the password's cost requires
    malformed,                  ///< the password is right, but the content is not a wallet's secret
};

/// Describes the error in plain English, without a full stop.
[[nodiscard]] std::string_view to_text(SecretError error);

/// A secret encrypted with a password, as a wallet file contains it.
struct SealedSecret {
    /// The entropy and the passphrase each have a length byte, and are padded to their maximum.
    static constexpr std::size_t secret_bytes = 1 + 32 + 1 + passphrase_bytes_max;
    struct BoxTag;
    using Box = FixedBytes<BoxTag, secret_bytes + seal_overhead_bytes>;

    SealLock lock;
    Box box;

    friend bool operator==(const SealedSecret&, const SealedSecret&) = default;
};

/// Returns the bytes to be encrypted; see docs/spec/formats.md, "Wallet file". The secret must be
/// valid.
[[nodiscard]] SecretBuffer encoded_secret(const WalletSecret& secret);
[[nodiscard]] Result<WalletSecret, SecretError> secret_from_bytes(ByteView bytes);

/// Encrypts a secret, which must be valid. `associated` is the part of the file before it. Fails
/// only if memory runs out.
[[nodiscard]] Result<SealedSecret, SecretError> seal_secret(const WalletSecret& secret,
                                                            std::string_view password,
                                                            const SealLock& lock,
                                                            ByteView associated);

/// Decrypts a secret.
[[nodiscard]] Result<WalletSecret, SecretError> open_secret(const SealedSecret& sealed,
                                                            std::string_view password,
                                                            ByteView associated);

}  // namespace bezant::keys
