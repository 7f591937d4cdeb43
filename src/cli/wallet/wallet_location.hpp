// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/client/node_call.hpp"
#include "cli/wallet/light/light_driver.hpp"

namespace bezant::cli {

/// The flags that name a wallet with money: that of a running node, or a light wallet.
struct WalletLocation {
    NodeLocation node;
    std::string wallet;
    std::vector<std::string> servers;
    std::string password_file;

    [[nodiscard]] bool is_light() const { return !wallet.empty(); }
    [[nodiscard]] LightFlags light() const { return {wallet, servers, password_file, node.wait}; }
};

/// Adds all flags, also --password-file.
void add_wallet_location(CLI::App& app, WalletLocation& location);

}  // namespace bezant::cli
