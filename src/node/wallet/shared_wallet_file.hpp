// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <filesystem>
#include <functional>
#include <string_view>

#include "node/wallet/wallet_database.hpp"
#include "system/os/file.hpp"
#include "wallet/keys/wallet_file.hpp"

namespace bezant::node {

// Reads and changes a wallet's file of keys, which a running node and `bezant wallet` may use at
// the same time, and finds the wallet's database.

[[nodiscard]] Result<keys::WalletFile> read_wallet_file(const std::filesystem::path& path);

/// Returns the path of the database beside a wallet's file.
[[nodiscard]] std::filesystem::path database_beside(const std::filesystem::path& wallet_file);

/// Returns the database's path in a node's folder, which is the spare place for a wallet whose own
/// folder is not writable. The name comes from the file's first key, which must exist.
[[nodiscard]] std::filesystem::path spare_database(const keys::WalletFile& file,
                                                   const std::filesystem::path& spare_folder);

/// Returns the path of the database that exists; the one beside the file comes first. A new one
/// goes beside the file, unless that folder is not writable and `spare_folder` is not empty.
[[nodiscard]] std::filesystem::path find_database(const std::filesystem::path& path,
                                                  const keys::WalletFile& file,
                                                  const std::filesystem::path& spare_folder);

/// Changes a file's encrypted secret, or its *counts*: how many keys were used, and handed out.
/// `change_wallet` passes new counts on to the keyring only after it has written them.
using WalletChange = std::function<Result<void>(keys::WalletFile& file)>;

/// Merges the keys and counts of the file and the database into `keyring`, applies `change`, and
/// writes the result to both. So an old copy of either cannot make the wallet issue an address
/// again. No other process changes the file meanwhile. Returns the file, which is on the disk. The
/// database may be null.
[[nodiscard]] Result<keys::WalletFile> change_wallet(const std::filesystem::path& path,
                                                     WalletDatabase* database,
                                                     keys::Keyring& keyring,
                                                     const WalletChange& change = {});

using AddressChoice = std::function<Result<keys::KeyPath, keys::KeyringError>()>;
/// Hands out a new receiving address through `change_wallet`, and returns its key hash. `choose`
/// picks the key after the merge. If `choose` is empty, the keyring's next key is used.
[[nodiscard]] Result<PublicKeyHash> issue_address(const std::filesystem::path& path,
                                                  WalletDatabase* database, keys::Keyring& keyring,
                                                  const AddressChoice& choose = {});

/// Decrypts the seed of a wallet file, or says why that fails. Takes about half a second, on any
/// thread.
[[nodiscard]] Result<SecretBytes<64>> unsealed_seed(const keys::WalletFile& file,
                                                    std::string_view password);

}  // namespace bezant::node
