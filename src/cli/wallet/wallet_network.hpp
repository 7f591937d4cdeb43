// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "cli/common/failure.hpp"
#include "core/ledger/parameters.hpp"
#include "wallet/keys/wallet_file.hpp"

namespace bezant::cli {

/// The little that a wallet's file needs of a network. Keys depend on the address prefix, and
/// signatures on the genesis hash.
struct WalletNetwork {
    std::string name;
    BlockHash genesis;
    std::string address_prefix;
    std::optional<Currency> currency{};
};

/// The flags that choose the network of a wallet.
struct NetworkFlags {
    std::string name = "main";
    std::string
        genesis;  ///< hash of the genesis block in hexadecimal, if it is not the built-in one
};
void add_network_flags(CLI::App& app, NetworkFlags& flags);

/// The network that the flags name, perhaps with another genesis block.
[[nodiscard]] Result<WalletNetwork> network_of(const NetworkFlags& flags);

/// The network of these rules. If they have the name of a built-in network but another genesis
/// block, as a stranger's may, the name says so.
[[nodiscard]] WalletNetwork network_of(const Parameters& rules);

/// The network of a wallet file, which names it only by genesis hash. One that is not built in is
/// read from the wallet's light file. Without that, it gets the address prefix of a built-in
/// network with the same coin type (BIP 44).
[[nodiscard]] WalletNetwork network_of(const std::string& path, const keys::WalletFile& file);

/// The built-in networks whose addresses have this prefix.
[[nodiscard]] std::vector<WalletNetwork> networks_with_prefix(std::string_view prefix);

}  // namespace bezant::cli
