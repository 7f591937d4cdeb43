// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "core/crypto/mnemonic.hpp"
#include "tests/support/error_of.hpp"
#include "wallet/keys/keyring.hpp"
#include "wallet/keys/wallet_secret.hpp"

namespace bezant::keys {

constexpr KeyAccount test_account{.coin_type = 1, .account = 0};

/// Returns a secret with sixteen times this byte as entropy, and no passphrase.
inline WalletSecret secret_of(Byte who) {
    return {SecretBuffer(16, who), secret_copy(as_bytes(""))};
}

/// Returns an unlocked keyring that differs for each `who`.
inline Keyring keyring_of(Byte who, std::uint32_t gap_limit = gap_limit_of_bip44) {
    Keyring keyring{test_account, gap_limit};
    (void)keyring.unlock(secret_of(who).seed());
    return keyring;
}

inline PublicKeyHash owner_at(const Keyring& keyring, const KeyPath& path) {
    return public_key_hash(keyring.public_key(path));
}

constexpr KeyPath receiving(std::uint32_t index) { return {KeyBranch::receiving, index}; }
constexpr KeyPath change(std::uint32_t index) { return {KeyBranch::change, index}; }

/// Returns a lock with the lowest cost. The salt is all 1, and the nonce all 2.
inline SealLock cheap_lock() {
    SealLock lock{seal_cost_min, {}, {}};
    lock.salt.bytes.fill(1);
    lock.nonce.bytes.fill(2);
    return lock;
}

}  // namespace bezant::keys
