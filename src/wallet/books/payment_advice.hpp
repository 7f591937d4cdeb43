// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "wallet/books/user_wallet.hpp"

namespace bezant {

/// Where a user has ordered a payment. Advice names the commands and flags that exist there.
enum class FrontEnd : std::uint8_t {
    rpc,       ///< a node's wallet, also when a command calls it
    terminal,  ///< a command with a light wallet
    phone,     ///< the wallet's page; these errors can be translated
};

/// Explains why a wallet has refused an order, and what the user can do. The error's kind is
/// `environment` if the same order may succeed once the wallet is up to date, and otherwise
/// `input`. The wallet must be unchanged since the refusal. For a payment of the wallet to itself,
/// pass an order without outputs. `wallet_flag`, such as "--wallet mia.bzw", goes into advised
/// commands.
[[nodiscard]] Error explain_refusal(SendError why, const SendOrder& order, const UserWallet& wallet,
                                    FrontEnd front_end, std::string_view wallet_flag = {});

}  // namespace bezant
