// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/wallet_network.hpp"

#include <fmt/format.h>

#include <array>

#include "cli/common/flag_values.hpp"
#include "cli/network/chosen_network.hpp"
#include "core/base/hex.hpp"
#include "node/wallet/light_store.hpp"
#include "wallet/keys/key_path.hpp"

namespace bezant::cli {

namespace {

constexpr std::array built_in_names{"main", "test", "local", "classroom"};

WalletNetwork built_in(const char* name) {
    const Parameters parameters = built_in_parameters(name).value();
    return {parameters.name, parameters.genesis_hash, parameters.address_prefix};
}

bool is_genesis(const std::string& text) {
    return text.empty() || fixed_from_hex_reversed<BlockHash>(text).has_value();
}

}  // namespace

void add_network_flags(CLI::App& app, NetworkFlags& flags) {
    // `verify-message` has no default name: it tries each network with the address's prefix.
    const std::string preset = flags.name.empty() ? "all that fit the address" : flags.name;
    app.add_option(
           "--network", flags.name,
           fmt::format("Network: main, test, local, classroom, or its file (default: {})", preset))
        ->option_text("NAME|FILE")
        ->check(no_such_network);
    app.add_option("--genesis", flags.genesis,
                   "Hash of the genesis block, for a network of your own (default: that of the "
                   "network)")
        ->option_text("HASH")
        ->check(allow("64 hexadecimal digits, as 'bezant verify' prints them", is_genesis));
}

Result<WalletNetwork> network_of(const NetworkFlags& flags) {
    const auto chosen = network_named(flags.name);
    if (!chosen) return unexpected{chosen.error()};
    const Parameters& rules = chosen->parameters;
    WalletNetwork network{rules.name, rules.genesis_hash, rules.address_prefix, rules.currency};
    if (flags.genesis.empty()) return network;
    network.genesis = fixed_from_hex_reversed<BlockHash>(flags.genesis).value();
    if (network.genesis != rules.genesis_hash)
        network.name = fmt::format("like {}, with genesis {}", flags.name, flags.genesis);
    return network;
}

WalletNetwork network_of(const Parameters& rules) {
    WalletNetwork network{rules.name, rules.genesis_hash, rules.address_prefix, rules.currency};
    if (const auto usual = built_in_parameters(rules.name);
        usual && usual->genesis_hash != rules.genesis_hash) {
        network.name = fmt::format("like {}, with genesis {}", rules.name,
                                   to_hex_reversed(rules.genesis_hash.view()));
    }
    return network;
}

WalletNetwork network_of(const std::string& path, const keys::WalletFile& file) {
    std::string prefix;
    for (const char* name : built_in_names) {
        WalletNetwork network = built_in(name);
        if (network.genesis == file.genesis) return network;
        if (keys::coin_type_of(network.address_prefix) == file.account.coin_type)
            prefix = network.address_prefix;
    }
    if (const auto stored = node::read_light_file(path, file))
        return network_of(stored->parameters);
    return {fmt::format("with genesis {}", to_hex_reversed(file.genesis.view())), file.genesis,
            prefix, file.currency};
}

std::vector<WalletNetwork> networks_with_prefix(std::string_view prefix) {
    std::vector<WalletNetwork> networks;
    for (const char* name : built_in_names) {
        WalletNetwork network = built_in(name);
        if (network.address_prefix == prefix) networks.push_back(std::move(network));
    }
    return networks;
}

}  // namespace bezant::cli
