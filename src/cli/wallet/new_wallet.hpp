// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include <span>
#include "cli/wallet/wallet_network.hpp"
#include "core/text/json.hpp"
#include "wallet/keys/wallet_file.hpp"

namespace bezant::cli {

/// The keys of a wallet that has no file yet. They are the same on all networks with one prefix of
/// addresses, so a genesis block can pay them before its hash is known.
class NewWallet {
public:
    NewWallet(keys::WalletSecret secret, std::string_view address_prefix, std::uint32_t account = 0,
              std::uint32_t gap_limit = keys::gap_limit_default);

    /// Hands out an address.
    [[nodiscard]] PublicKeyHash issue();
    /// Writes a new file, with the password of `password_file` or of the terminal. A failure leaves
    /// no new file.
    [[nodiscard]] Result<void> write(const std::string& path, const WalletNetwork& network,
                                     const std::string& password_file) const;

    /// Calls `write`, and prints the summary, `remark` unless it is empty, and the seed phrase. If
    /// printing fails, it removes the file.
    [[nodiscard]] Result<void> write_and_show_seed_phrase(const std::string& path,
                                                          const WalletNetwork& network,
                                                          const std::string& password_file,
                                                          const std::string& remark = {}) const;

    /// Returns one line for the user, with the file's path, network and account.
    [[nodiscard]] std::string summary(const std::string& path, const WalletNetwork& network) const;

    /// Returns the summary and the gap limit for --json.
    [[nodiscard]] json::object in_json(const std::string& path, const WalletNetwork& network) const;

    /// Returns `in_json` with the seed phrase added. Print it only with `print_or_remove`.
    [[nodiscard]] json::object with_seed_phrase(const std::string& path,
                                                const WalletNetwork& network) const;

    [[nodiscard]] const keys::Keyring& keyring() const { return keyring_; }
    [[nodiscard]] SecretBytes<64> seed() const { return secret_.seed(); }

private:
    keys::WalletSecret secret_;
    keys::Keyring keyring_;
};

/// Prints a text that has the seed phrases of new files. No command shows a phrase later. So if the
/// text cannot be printed, this removes the files and fails.
[[nodiscard]] Result<void> print_or_remove(ByteView text, std::span<const std::string> paths);

/// Draws the entropy of a seed phrase of 12 or 24 words.
[[nodiscard]] SecretBuffer fresh_entropy(std::size_t words = 12);

}  // namespace bezant::cli
