// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <map>
#include <string>

namespace bezant::serving {

/// The files of the phone's wallet, each packed as `system::unpacked` needs it, by their names,
/// such as "wallet.js". The end of a name tells its type. The server answers "/" with
/// `wallet_page_name`.
using WalletFiles = std::map<std::string, std::string, std::less<>>;

inline constexpr const char* wallet_page_name = "wallet.html";

}  // namespace bezant::serving
