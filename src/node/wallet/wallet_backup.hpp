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
    std::filesystem::path node_folder;  ///< a node may keep the database here; empty if unknown
};

/// What a backup holds, for the report to the user.
struct BackupSummary {
    std::size_t transactions = 0;
    std::size_t labels = 0;
    std::size_t idempotency_keys = 0;
    std::size_t requests = 0;
    bool had_database = true;  ///< the wallet had a usable one before the call
    std::optional<std::filesystem::path> damaged{};  ///< the new name of a damaged database
};

/// Writes a new backup, and checks it. A node may use the wallet meanwhile.
[[nodiscard]] Result<BackupSummary> write_backup(const BackupPaths& paths);

/// Adds the content of a backup to a wallet, whose file and database may be missing. They lose
/// nothing, but a damaged database is renamed and replaced. It fails while a node uses the wallet.
/// The next node that opens the wallet reads the chain again.
[[nodiscard]] Result<BackupSummary> recover_from_backup(const BackupPaths& paths);

/// Adds the content of another database of the same wallet, and renames `other` to `*.merged-N`.
[[nodiscard]] Result<void> merge_database(const std::filesystem::path& other,
                                          WalletDatabase& database, keys::Keyring& keyring);

}  // namespace bezant::node
