// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <memory>
#include <optional>

#include "node/wallet/shared_wallet_file.hpp"
#include "wallet/light/light_wallet.hpp"

namespace bezant::node {

/// Returns the name of a wallet's light file: its own, with `.light` added.
[[nodiscard]] std::filesystem::path light_file_of(const std::filesystem::path& wallet);
[[nodiscard]] bool has_light_file(const std::filesystem::path& wallet);
/// Reads the light file, and checks that it is for the keys and the network of this wallet.
[[nodiscard]] Result<light::StoredState> read_light_file(const std::string& wallet,
                                                         const keys::WalletFile& keys);
/// Replaces the light file. When this succeeds, it is on the disk.
[[nodiscard]] Result<void> write_light_file(const std::string& wallet,
                                            const light::StoredState& stored);

/// Returns the payments of others that servers have proved, for a node to offer if they are undone.
[[nodiscard]] std::vector<PaymentFacts> received_payments(const light::StoredState& stored,
                                                          const keys::Keyring& keyring, Time now);

/// A light wallet on a disk. Its records are in the database that a node would use; the light file
/// has only servers, and what they have proved. The caller holds the locks.
class LightStore {
public:
    /// `node_folder` is as for find_database.
    [[nodiscard]] static Result<std::unique_ptr<LightStore>> open(
        const std::string& path, keys::WalletFile file, light::StoredState stored,
        const std::filesystem::path& node_folder = {});

    [[nodiscard]] light::LightWallet& wallet() { return *wallet_; }
    [[nodiscard]] const keys::WalletFile& file() const { return file_; }
    /// Stores what has changed. When this succeeds, it is on the disk.
    [[nodiscard]] Result<void> save();

private:
    [[nodiscard]] Result<void> open_database(keys::Keyring& keyring);
    [[nodiscard]] Result<void> load(light::StoredState stored);
    [[nodiscard]] Result<void> store(const ChangeSet& changes);

    std::string path_;
    keys::WalletFile file_;
    std::filesystem::path database_path_;
    std::optional<WalletDatabase> database_;  ///< is created for the first record
    PaymentGraph payments_;                   ///< of the database
    std::optional<light::LightWallet> wallet_;
};

}  // namespace bezant::node
