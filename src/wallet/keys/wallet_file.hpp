// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "core/base/result.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/parameters.hpp"
#include "wallet/keys/keyring.hpp"
#include "wallet/keys/wallet_secret.hpp"

namespace bezant::keys {

// A wallet as a file (`.bzw`): the public keys in the clear, and the secret encrypted with a
// password. docs/spec/formats.md, "Wallet file", explains what is in the clear and why.

/// The first eight bytes of the file, built like those of a ledger file.
inline constexpr std::array<Byte, 8> wallet_file_magic{0x89, 'B', 'Z', 'W', '\r', '\n', 0x1a, '\n'};
/// The newest version. A file without a currency is still written as version 1.
inline constexpr std::uint32_t wallet_file_version = 2;

/// The content of a wallet file. The secret stays encrypted, so a locked wallet can be written,
/// too.
struct WalletFile {
    BlockHash genesis;  ///< of the network
    KeyAccount account;
    std::optional<SealedSecret> secret;  ///< nothing in the file of a watch-only wallet
    std::uint32_t gap_limit = gap_limit_default;
    AccountKeys keys;
    std::optional<Currency> currency{};  ///< of the network, if the file's writer knew it

    /// Returns a locked keyring with the file's keys.
    [[nodiscard]] Keyring keyring() const { return Keyring{account, gap_limit, keys}; }

    friend bool operator==(const WalletFile&, const WalletFile&) = default;
};

/// Creates the file of a new wallet, or of an existing one with a new password. It contains the
/// keyring's keys and the encrypted secret. `lock` must have a new random salt and nonce each time.
/// Fails only if memory runs out.
[[nodiscard]] Result<WalletFile, SecretError> make_wallet_file(const BlockHash& genesis,
                                                               const Keyring& keyring,
                                                               const WalletSecret& secret,
                                                               std::string_view password,
                                                               const SealLock& lock);

/// Returns a copy without the secret. It can show coins and prepare payments, but cannot sign or
/// derive more keys.
[[nodiscard]] WalletFile watch_only(const WalletFile& file);

/// Decrypts the secret of a file, which must have one. Keyring::unlock then checks whether the
/// file's keys belong to it.
[[nodiscard]] Result<WalletSecret, SecretError> open_secret(const WalletFile& file,
                                                            std::string_view password);

/// Writes a wallet file. Its keys, gap limit and account must be valid for Keyring, and the
/// password's cost within its bounds.
void encode(Encoder& out, const WalletFile& file);
[[nodiscard]] Result<WalletFile, DecodeError> wallet_file_from_bytes(ByteView bytes);

}  // namespace bezant::keys
