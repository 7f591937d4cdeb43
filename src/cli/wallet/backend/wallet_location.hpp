// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/client/node_call.hpp"
#include "cli/wallet/doubts.hpp"
#include "cli/wallet/wallet_access.hpp"

namespace bezant::cli {

/// What a command does with a wallet. That decides how a light wallet is opened.
enum class WalletUse : std::uint8_t {
    read,     ///< a node may have the wallet meanwhile
    rescan,   ///< likewise, and its servers are not asked beforehand
    write,    ///< no node may have it, because both would use the same coins and addresses
    abandon,  ///< likewise, and its servers are not offered its pending payments
    pay,      ///< like `write`, and it must not be watch-only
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
    std::string link{};      ///< no flag: what the command pays or redeems, if that is a link
    std::string encoding{};  ///< of a table; empty for UTF-8

    [[nodiscard]] WalletLocation with_link(std::string text) const {
        WalletLocation location = *this;
        location.link = std::move(text);
        return location;
    }

    /// Returns a connection to the running node that has the wallet; nothing if the wallet must
    /// ask its servers.
    [[nodiscard]] Result<std::optional<rpc::HttpClient>> find_node(WalletUse use) const;

    /// For a command that needs the wallet's file: without --wallet, takes that of a club's folder.
    [[nodiscard]] Result<void> find_file();
};

/// Adds all flags, also --password-file and --json. If the command has no arguments so far, it
/// also takes the wallet as one.
void add_wallet_location(CLI::App& app, WalletLocation& location);

}  // namespace bezant::cli
