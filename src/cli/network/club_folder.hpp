// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>

#include "cli/network/network_file.hpp"

namespace bezant::cli {

// The folder of `bezant club` is a node's data folder that also has these files.

inline constexpr const char* club_network_name = "network.toml";
inline constexpr const char* club_key_name = "signer.key";
/// The founder's wallet. A machine that has joined has one only if its owner has put it there.
inline constexpr const char* club_wallet_name = "wallet.bzw";

/// The flags of `bezant node` that hold at each start.
inline constexpr const char* club_settings_name = "bezant.toml";

/// Makes a folder unless it exists, and writes the network file into it.
[[nodiscard]] Result<void> write_club_network(const std::filesystem::path& folder,
                                              const NetworkFile& file);

/// Notes a folder for `usual_club_folder`, in ~/.bezant. A failure only costs that convenience.
void remember_club(const std::filesystem::path& folder);

/// Returns where this user has last started a club, or an empty path. The folder may be gone.
[[nodiscard]] std::filesystem::path last_club_folder();

/// Returns the club that a command without flags means: the one that this user has started last.
/// It is empty if there is none, or if the network local has its default folder, because scripts
/// for that network must not reach another wallet.
[[nodiscard]] std::filesystem::path usual_club_folder();

}  // namespace bezant::cli
