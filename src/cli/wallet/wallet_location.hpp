// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/client/node_call.hpp"
#include "cli/wallet/light/light_driver.hpp"
#include "cli/wallet/wallet_access.hpp"

namespace bezant::cli {

/// The flags of a command that needs the chain. They name a wallet, or a node that has one.
struct WalletLocation {
    NodeLocation node;
    std::string wallet;
    std::vector<std::string> servers;
    std::string password_file;
    bool is_json = false;

    /// Returns a connection to the running node that has the wallet; nothing if the wallet must
    /// ask its servers.
    [[nodiscard]] Result<std::optional<rpc::HttpClient>> find_node(LightDriver::Use use) const;
    [[nodiscard]] LightFlags light() const {
        return {wallet, servers, password_file, node.wait, node.data};
    }
};

/// Adds all flags, also --password-file and --json. If the command has no arguments so far, it
/// also takes the wallet as one.
void add_wallet_location(CLI::App& app, WalletLocation& location);

}  // namespace bezant::cli
