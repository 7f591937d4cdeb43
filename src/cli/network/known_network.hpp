// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "core/base/result.hpp"

namespace bezant::cli {

// The value of --network for a command that has none.

/// Notes in a node's folder which network it was started with. Without the note, only the flag is
/// needed again, so a failure is ignored.
void remember_network(const std::filesystem::path& folder, const std::string& name);

/// Returns the network that a node's folder was last started with, or else that of its wallet, or
/// else "local". Both arguments may be empty.
[[nodiscard]] Result<std::string> known_network(const std::filesystem::path& folder,
                                                const std::filesystem::path& wallet);

/// Returns the folders in ~/.bezant, sorted.
[[nodiscard]] std::vector<std::filesystem::path> default_folders();

}  // namespace bezant::cli
