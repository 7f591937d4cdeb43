// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "core/keys/wallet_file.hpp"
#include "core/light/memory.hpp"
#include "system/file_lock.hpp"

namespace bezant::cli {

// The file in which a light wallet keeps all but its keys (docs/formats.md).

/// Returns the name of that file: the wallet's, with `.light` added.
[[nodiscard]] std::filesystem::path light_file_of(const std::filesystem::path& wallet);
[[nodiscard]] bool has_light_file(const std::filesystem::path& wallet);

/// Waits until no other command uses the file, for at most ten minutes.
[[nodiscard]] Result<system::FileLock> lock_light_file(const std::string& wallet);

/// Reads the file, and checks that it is for the keys and the network of this wallet.
[[nodiscard]] Result<light::Memory> read_light_file(const std::string& wallet,
                                                    const keys::WalletFile& keys);
/// Replaces the file. When this succeeds, it is on the disk.
[[nodiscard]] Result<void> write_light_file(const std::string& wallet, const light::Memory& memory);

}  // namespace bezant::cli
