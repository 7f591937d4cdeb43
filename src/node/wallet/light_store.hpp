// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <memory>
#include <optional>

#include "node/wallet/shared_wallet_file.hpp"
#include "wallet/light/light_wallet.hpp"

namespace bezant::node {

/// Returns the path of a wallet's light file, which has its servers and what they have proved. It
/// is the wallet's path with `.light` added.
[[nodiscard]] std::filesystem::path light_file_of(const std::filesystem::path& wallet);
[[nodiscard]] bool has_light_file(const std::filesystem::path& wallet);
/// Reads the light file, and checks that it is for the keys and the network of this wallet.
[[nodiscard]] Result<light::StoredState> read_light_file(const std::string& wallet,
                                                         const keys::WalletFile& keys);
/// Replaces the light file. When this succeeds, it is on the disk.
[[nodiscard]] Result<void> write_light_file(const std::string& wallet,
                                            const light::StoredState& stored);

/// Returns other people's payments to the wallet that servers have proved. A node that opens the
/// wallet keeps them, so that it can submit them again if their blocks leave the chain.
[[nodiscard]] std::vector<PaymentFacts> received_payments(const light::StoredState& stored,
                                                          const keys::Keyring& keyring, Time now);

/// Loads and saves the light wallet of the command line, which has three files. The wallet's file
/// has the keys, and the light file has what servers have proved. Labels, idempotency keys and own
/// payments are in the database that a node would use. The caller holds the locks of the files.
class LightStore {
public:
    /// `stored` is the light file's content. The database may be in `node_folder`, if given.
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
    std::optional<WalletDatabase> database_;  ///< is created when there is something to store
    PaymentGraph payments_;                   ///< those that the database has
    std::optional<light::LightWallet> wallet_;
};

}  // namespace bezant::node
