// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/common/failure.hpp"
#include "cli/network/chosen_network.hpp"
#include "node/log.hpp"
#include "node/node.hpp"
#include "node/rpc/http/http_server.hpp"
#include "node/stratum/stratum_server.hpp"

namespace bezant::cli {

/// The flags of `bezant node`, as the user wrote them.
struct NodeFlags {
    std::string network;  ///< empty: see known_network
    std::string invitation;
    std::string folder;
    std::vector<std::string> listen;
    bool no_listen = false;
    bool only_node = false;
    std::vector<std::string> connect;
    std::vector<std::string> further_peers;
    std::vector<std::string> allowed_peers;
    std::string advertise;
    bool no_advertise = false;
    std::size_t outbound = 0;
    std::size_t inbound = 0;
    std::size_t inbound_per_group = 0;  ///< 0: the network's default
    std::uint32_t ban_seconds = 86'400;
    unsigned mining_threads = 0;
    double hash_rate = 0;
    std::string signing_key;
    std::string copy_folder;
    std::string wallet_file;
    bool index = false;
    std::size_t pool_megabytes = MempoolLimits{}.bytes_max / 1'000'000;
    std::string payout;
    std::vector<std::string> rpc_listen;
    bool no_rpc = false;
    bool rpc_allow_remote = false;
    std::vector<std::string> rpc_hosts;
    std::vector<std::string> rpc_users;
    std::uint32_t rpc_idle_seconds = 30;
    bool stratum = false;
    std::vector<std::string> stratum_listen;
    bool stratum_allow_remote = false;
    double stratum_difficulty = 0;
    std::string serve_wallets;
    std::string wallets_url;
    std::string wallets_page;
    std::string invited_page;  ///< no flag: the page of the invitation
    std::string public_name;
    bool keeps_plain = false;
    std::string plain_http;
    std::string log_level = "info";
    std::string log_file;
    std::string record_file;
    std::string config_file;
    std::string club_settings;  ///< a second such file, which `config_file` overrides
    bool until_input_ends = false;
    bool core_files = false;
    std::set<std::string> empty_lists;  ///< the keys that the configuration sets to []
};

/// Adds the flags of `bezant node` to a command.
void add_node_flags(CLI::App& app, NodeFlags& flags);

/// Converts the flags to the options of a node. Resolves the names of its own addresses: if one is
/// not found, the exit code is `environment`, because it may be found later.
[[nodiscard]] Result<node::NodeOptions> node_options(const NodeFlags& flags,
                                                     const ChosenNetwork& network);
/// The options of the server that answers calls; nothing with --no-rpc.
[[nodiscard]] Result<std::optional<rpc::HttpServerOptions>> rpc_options(
    const NodeFlags& flags, const ChosenNetwork& network);
/// Who may call with a password. An error does not quote what was given, which may be a password.
[[nodiscard]] Result<std::vector<rpc::RpcUser>> rpc_users(const NodeFlags& flags);
/// The options of the server for mining programs; nothing unless a flag asks for it.
[[nodiscard]] Result<std::optional<stratum::StratumServerOptions>> stratum_options(
    const NodeFlags& flags, const ChosenNetwork& network);
[[nodiscard]] node::LogLevel log_level(const NodeFlags& flags);
[[nodiscard]] std::optional<std::filesystem::path> log_file(const NodeFlags& flags);

}  // namespace bezant::cli
