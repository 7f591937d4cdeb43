// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <filesystem>
#include <string>

#include "core/keys/wallet_file.hpp"
#include "system/file_lock.hpp"

namespace bezant::node {

/// The wallet file of a running node. No other node can use it, but `bezant wallet address` may
/// issue addresses at the same time. So each change starts by reading the file again.
class SharedWalletFile {
public:
    /// Opens a wallet file for this node. Fails if another node uses it. `keys` are those that were
    /// read from it.
    [[nodiscard]] static Result<SharedWalletFile> open(const std::filesystem::path& path,
                                                       const keys::AccountKeys& keys);

    /// The file's content for a change. No other process can change the file while this exists.
    struct Draft {
        system::FileLock lock;
        keys::WalletFile before;
        keys::WalletFile file;
    };
    /// Reads the file again and adds all known keys, with the higher of both counts. An error is a
    /// sentence.
    [[nodiscard]] Result<Draft> draft(const keys::AccountKeys& known) const;
    /// Writes the draft if it differs from the file. When this succeeds, it is on the disk.
    [[nodiscard]] Result<void> write(const Draft& draft);

    /// Returns whether the file has the key of every issued address.
    [[nodiscard]] bool has_issued_keys(const keys::AccountKeys& known) const;

private:
    SharedWalletFile(system::FileLock use, std::filesystem::path path,
                     const keys::AccountKeys& keys);
    void remember(const keys::AccountKeys& keys);

    system::FileLock use_;
    std::filesystem::path path_;
    std::array<std::size_t, keys::key_branches.size()> key_counts_{};
};

}  // namespace bezant::node
