// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "cli/common/failure.hpp"
#include "core/base/bytes.hpp"
#include "core/keys/wallet_file.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

[[nodiscard]] Result<keys::WalletFile> read_wallet(const std::string& path);
/// Writes a wallet file. If it replaces a symbolic link's target, the link stays.
[[nodiscard]] Result<void> write_wallet(const std::string& path, const keys::WalletFile& file,
                                        system::Existing existing);

/// Unlocks the keys of a wallet file, and derives those that are missing. The password comes from
/// the first line of `password_file` or, if that is empty, from the terminal.
[[nodiscard]] Result<keys::Keyring> unlock_keyring(const keys::WalletFile& file,
                                                   const std::string& password_file);

/// Reads any file of at most 256 MiB. `advice` says what kind of file to name if that fails.
[[nodiscard]] Result<Bytes> read_small_file(const std::string& path, std::string_view advice);
/// Writes a file that only this user may read, and syncs it to the disk.
[[nodiscard]] Result<void> write_durably(const std::filesystem::path& path, ByteView bytes,
                                         system::Existing existing);

}  // namespace bezant::cli
