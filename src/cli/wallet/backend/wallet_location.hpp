// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/client/node_call.hpp"
#include "cli/wallet/doubts.hpp"
#include "cli/wallet/wallet_access.hpp"

namespace bezant::cli {

/// What a command does with a wallet. That decides how a light wallet is opened.
enum class WalletUse : std::uint8_t {
    read,     ///< only reads, so a node may have the wallet open meanwhile
    rescan,   ///< like `read`, but opening does not sync with the servers
    write,    ///< locks out nodes, which would use the same coins and addresses
    abandon,  ///< like `write`, but opening does not resubmit pending payments
    pay,      ///< like `write`, but a watch-only wallet is refused
};

[[nodiscard]] constexpr bool only_reads(WalletUse use) {
    return use == WalletUse::read || use == WalletUse::rescan;
}

/// The flags of a command that needs the chain. They name a wallet, or a node that has one.
struct WalletLocation {
    NodeLocation node;
    std::string wallet;
    std::vector<std::string> servers;
    std::string password_file;
    bool is_json = false;
    Doubts doubts{};
    std::string link{};      ///< not a flag: the link to pay or redeem, which may name servers
    std::string encoding{};  ///< the character encoding of a CSV table; empty for UTF-8

    [[nodiscard]] WalletLocation with_link(std::string text) const {
        WalletLocation location = *this;
        location.link = std::move(text);
        return location;
    }

    /// Connects to the running node that has the wallet open; `node.wait` limits the wait for it.
    /// Returns nothing if it is to be opened as a light wallet, as for reading with --server.
    [[nodiscard]] Result<std::optional<rpc::HttpClient>> find_node(WalletUse use) const;

    /// Without --wallet, sets `wallet` to the wallet file in a club's folder. Fails if it has none.
    [[nodiscard]] Result<void> find_file();
};

/// Adds the flags that fill `location`, except --despite and that of the encoding. If the command
/// has no positional argument so far, it also accepts the wallet file as one.
void add_wallet_location(CLI::App& app, WalletLocation& location);

}  // namespace bezant::cli
