// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.hpp"
#include "node/serving/wallet_files.hpp"

namespace bezant::cli {

/// Reads the files of the phone's wallet, which cmake/BezantSite.cmake has built.
[[nodiscard]] Result<serving::WalletFiles> read_wallet_page();

}  // namespace bezant::cli
