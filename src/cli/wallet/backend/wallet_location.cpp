// SPDX-License-Identifier: Apache-2.0
// Finds a command's wallet: in the running node that has it open, or else as a light wallet.
#include "cli/wallet/backend/wallet_location.hpp"

#include <chrono>
#include <thread>

#include "cli/common/flag_values.hpp"
#include "cli/network/club_folder.hpp"
#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/light/joining.hpp"
#include "cli/wallet/wallet_network.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "node/wallet/light_store.hpp"
#include "system/file_lock.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

/// Returns whether the node is on the wallet's network and owns the wallet's first address.
bool has_wallet(rpc::HttpClient& node, const std::string& path, const keys::WalletFile& file) {
    if (file.keys.front().keys.empty()) return false;
    const std::string address = address_of(public_key_hash(file.keys.front().keys.front()),
                                           network_of(path, file).address_prefix);
    const auto about = call(node, "getaddressinfo", std::array{address});
    return about && member_of(json_or_null(*about), "ismine") == json::value(true) &&
           call(node, "getblockhash", std::array{std::string{"0"}}).value_or("") ==
               to_hex_reversed(file.genesis.view());
}

/// Connects to the node that has this wallet open, if any. `note` is the data folder that the node
/// wrote into the wallet's lock file. It is empty for an older node, or one that may not write
/// there; then --data must name the folder.
std::optional<rpc::HttpClient> node_with(const WalletLocation& location,
                                         const keys::WalletFile& file, const std::string& note) {
    NodeLocation where = location.node;
    where.wait = 0;
    if (!note.empty()) where.data = note;
    if (where.data.empty()) return std::nullopt;
    auto node = connect_to_node(where);
    if (!node || !has_wallet(*node, location.wallet, file)) return std::nullopt;
    return *std::move(node);
}

}  // namespace

// A result of `std::nullopt` means that the caller opens the wallet as a light wallet.
Result<std::optional<rpc::HttpClient>> WalletLocation::find_node(WalletUse use) const {
    if (wallet.empty()) {
        auto client = connect_to_node(node);
        if (client) return *std::move(client);
        client.error().advice += "; or name the wallet with --wallet FILE";
        return unexpected{client.error()};
    }
    if (only_reads(use) && !servers.empty()) return std::nullopt;
    const auto file = node::read_wallet_file(wallet);
    if (!file) return unexpected{file.error()};
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds{node.wait};
    for (;; std::this_thread::sleep_for(std::chrono::milliseconds{50})) {
        // There is no note if nobody holds the lock. A light wallet leaves an empty one.
        const auto note = system::FileLock::note_of_user(wallet);
        const bool has_servers = !servers.empty() || node::has_light_file(wallet);
        if (!note && has_servers) return std::nullopt;
        auto client = node_with(*this, *file, note.value_or(""));
        if (client && !servers.empty())
            print_warning("--server is not used, because a running node has " + wallet);
        // A node may still be starting, so poll until `end`. But a wallet with servers does not
        // wait if the note is empty, because the lock's holder is then probably a light wallet.
        if (client || (has_servers && note->empty()) || std::chrono::steady_clock::now() >= end)
            return client;
    }
}

Result<void> WalletLocation::find_file() {
    if (!wallet.empty()) return {};
    const bool is_elsewhere = !node.network.empty() || !node.host.empty() || node.port != 0;
    const std::filesystem::path folder =
        node.data.empty() && !is_elsewhere ? usual_club_folder() : std::filesystem::path{node.data};
    if (folder.empty() || !system::is_taken(folder / club_wallet_name))
        return unexpected{usage_error("this command needs the wallet's file", "add --wallet FILE")};
    wallet = (folder / club_wallet_name).string();
    return {};
}

Result<Backend> open_backend(const WalletLocation& location, WalletUse use) {
    auto node = location.find_node(use);
    if (!node) return unexpected{node.error()};
    if (!*node) return server_backend(location, use);
    return node_backend(**std::move(node), location);
}

// --data may come from the environment, so it is no mistake beside --wallet.
void add_wallet_location(CLI::App& app, WalletLocation& location) {
    constexpr const char* group = "Which wallet";
    const bool has_arguments = std::ranges::any_of(app.get_options(), &CLI::Option::get_positional);
    add_json_flag(app, location.is_json);
    add_password_file(app, location.password_file);
    CLI::Option* const wallet =
        app.add_option(has_arguments ? "--wallet" : "file,--wallet", location.wallet,
                       "Wallet file (.bzw). The command uses the running node that has this "
                       "wallet, and otherwise the wallet's servers")
            ->option_text("FILE")
            ->check(allow_name_of("file"))
            ->group(group);
    add_server_flag(app, location.servers,
                    "A further server of that wallet, which remembers it; may be repeated")
        ->needs(wallet)
        ->group(group);
    add_node_location(app, location.node);
    wallet->excludes("--network", "--host", "--rpc-port");
}

}  // namespace bezant::cli
