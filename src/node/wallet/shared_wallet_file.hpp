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

// A wallet's file, which a running node and `bezant wallet` may change at the same time.

[[nodiscard]] Result<keys::WalletFile> read_wallet_file(const std::filesystem::path& path);

/// Returns the path of the database beside a wallet's file.
[[nodiscard]] std::filesystem::path database_beside(const std::filesystem::path& wallet_file);

/// Returns the path that the database has in a node's folder. The file must have a key.
[[nodiscard]] std::filesystem::path spare_database(const keys::WalletFile& file,
                                                   const std::filesystem::path& spare_folder);

/// Returns the path beside the file, or that in the spare folder if there is one and the wallet's
/// is not writable.
[[nodiscard]] std::filesystem::path find_database(const std::filesystem::path& path,
                                                  const keys::WalletFile& file,
                                                  const std::filesystem::path& spare_folder);

/// Changes the counts or the secret of a file. The keyring follows only if the file is written.
using WalletChange = std::function<Result<void>(keys::WalletFile& file)>;

/// Adds to a keyring what the file and the database know now, makes a change, and writes the
/// keyring to both. So an old copy of either cannot make the wallet issue an address again. No
/// other process changes the file meanwhile. Returns the file, which is on the disk. The database
/// may be null.
[[nodiscard]] Result<keys::WalletFile> change_wallet(const std::filesystem::path& path,
                                                     WalletDatabase* database,
                                                     keys::Keyring& keyring,
                                                     const WalletChange& change = {});

using AddressChoice = std::function<Result<keys::KeyPath, keys::KeyringError>()>;
/// Does that in order to hand out a new address, and returns its owner. Without a choice, as
/// without a chain, it is the keyring's next one.
[[nodiscard]] Result<PublicKeyHash> issue_address(const std::filesystem::path& path,
                                                  WalletDatabase* database, keys::Keyring& keyring,
                                                  const AddressChoice& choose = {});

/// Decrypts the seed of a wallet file, or says why that fails. Takes about half a second, on any
/// thread.
[[nodiscard]] Result<SecretBytes<64>> unsealed_seed(const keys::WalletFile& file,
                                                    std::string_view password);

}  // namespace bezant::node
