// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>
#include <string>

#include "core/base/result.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant::cli {

/// Does what `network create --unit` does, with the files of a club's folder (club_folder.hpp). The
/// new wallet is the reserve, and gets all the money. It prints the wallet's seed phrase.
[[nodiscard]] Result<void> found_club(const std::filesystem::path& folder, const Currency& currency,
                                      const std::string& money, const std::string& password_file);

}  // namespace bezant::cli
