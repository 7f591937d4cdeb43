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

/// What keys and signatures depend on in a network.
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

/// The network of these rules. A stranger's may have taken the name of a built-in one.
[[nodiscard]] WalletNetwork network_of(const Parameters& rules);

/// The network of a wallet file. One that is not built in comes from the wallet's light file;
/// without that, the address prefix follows from the coin type.
[[nodiscard]] WalletNetwork network_of(const std::string& path, const keys::WalletFile& file);

/// The built-in networks whose addresses have this prefix.
[[nodiscard]] std::vector<WalletNetwork> networks_with_prefix(std::string_view prefix);

}  // namespace bezant::cli
