// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <optional>

#include "node/wallet/wallet_database.hpp"

namespace bezant::node {

// A backup is one file with a wallet's file and its database (docs/spec/formats.md, "Wallet
// backup").

struct BackupPaths {
    std::filesystem::path wallet;
    std::filesystem::path backup;
    std::filesystem::path node_folder;  ///< which may have the database; empty if it is unknown
};

struct BackupSummary {
    std::size_t transactions = 0;
    std::size_t labels = 0;
    std::size_t idempotency_keys = 0;
    std::size_t requests = 0;
    bool had_database = true;
    std::optional<std::filesystem::path> damaged{};  ///< the new name of a damaged database
};

/// Writes a new backup, and checks it. A node may use the wallet meanwhile.
[[nodiscard]] Result<BackupSummary> write_backup(const BackupPaths& paths);

/// Adds all that a backup knows to a wallet, whose file and database may be missing. Nothing that
/// they know is lost. No node may use the wallet; the next one reads the chain again.
[[nodiscard]] Result<BackupSummary> recover_from_backup(const BackupPaths& paths);

/// Adds all that another database of the same wallet knows, and renames that.
[[nodiscard]] Result<void> merge_database(const std::filesystem::path& other,
                                          WalletDatabase& database, keys::Keyring& keyring);

}  // namespace bezant::node
