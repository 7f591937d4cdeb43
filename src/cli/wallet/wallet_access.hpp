// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "cli/client/printed_result.hpp"
#include "cli/common/failure.hpp"
#include "core/base/bytes.hpp"
#include "core/text/json.hpp"
#include "node/wallet/shared_wallet_file.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

/// Adds the wallet's file, as --wallet and as the first argument.
CLI::Option* add_wallet_file(CLI::App& app, std::string& path,
                             const std::string& help = "Wallet file (.bzw)");
void add_password_file(CLI::App& app, std::string& password_file);

/// Decrypts the secret of a wallet file. The password comes from the first line of `password_file`
/// or, if that path is empty, from the terminal. A line that is not plain UTF-8 is tried both
/// converted and unchanged. On success, `right_password` (unless null) holds the form that worked.
[[nodiscard]] Result<keys::WalletSecret> secret_of(
    const keys::WalletFile& file, const std::string& password_file,
    std::vector<SecretBuffer>* right_password = nullptr);
/// Unlocks the keys of a wallet file in the same way, and derives more to fill the gap limit.
[[nodiscard]] Result<keys::Keyring> unlock_keyring(const keys::WalletFile& file,
                                                   const std::string& password_file);
/// Builds a wallet file in memory from these keys, with the secret encrypted by the password.
[[nodiscard]] Result<keys::WalletFile> sealed_wallet(const BlockHash& genesis,
                                                     const keys::Keyring& keyring,
                                                     const keys::WalletSecret& secret,
                                                     const SecretBuffer& password);

/// Opens the database beside a wallet's file; null if there is none.
[[nodiscard]] Result<std::unique_ptr<node::WalletDatabase>> database_of(const std::string& path);
/// Merges the keys and address counts of the wallet file and its database into `keyring`, and
/// writes the result to both, so that no address is handed out twice. Returns the new file.
[[nodiscard]] Result<keys::WalletFile> change_wallet(const std::string& path,
                                                     keys::Keyring& keyring);

/// Reads any file of at most 256 MiB. `advice` says what kind of file to name if that fails.
[[nodiscard]] Result<Bytes> read_small_file(const std::string& path, std::string_view advice);
/// Writes a new file that only this user may read, and syncs it to the disk. A failure leaves
/// no new file, so the command can be repeated.
[[nodiscard]] Result<void> write_new_file(const std::filesystem::path& path, ByteView bytes);

}  // namespace bezant::cli
