// SPDX-License-Identifier: Apache-2.0
#include "cli/node/node_options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "cli/view/flag_address.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/target.hpp"
#include "core/version/version.hpp"
#include "system/http/endpoint.hpp"
#include "system/http/listen.hpp"
#include "wallet/keys/coin_choice.hpp"

namespace bezant::cli {

namespace {

using node::NodeOptions;

Result<std::vector<NetworkAddress>> addresses(const char* flag,
                                              const std::vector<std::string>& texts) {
    std::vector<NetworkAddress> result;
    for (const std::string& text : texts) {
        const auto parsed = flag_address(flag, text);
        if (!parsed) return unexpected{parsed.error()};
        result.push_back(*parsed);
    }
    return result;
}

Result<std::vector<PublicKey>> keys(const std::vector<std::string>& texts) {
    std::vector<PublicKey> result;
    for (const std::string& text : texts) {
        const auto key = fixed_from_hex<PublicKey>(text);
        if (!key) {
            return unexpected{usage_error(
                fmt::format("--allow-peer: {} is not the key of a node", text),
                "write the 64 hexadecimal digits that the other node logs when it starts")};
        }
        result.push_back(*key);
    }
    return result;
}

/// Addresses to listen at without encryption. One that other machines can reach is refused unless
/// `allow_remote` is set by `remote_flag`.
Result<std::vector<NetworkAddress>> addresses_in_clear(const char* flag,
                                                       const std::vector<std::string>& texts,
                                                       bool allow_remote, const char* remote_flag) {
    auto listen = addresses(flag, texts);
    if (!listen || allow_remote) return listen;
    const auto remote = std::ranges::find_if_not(
        *listen, [](const NetworkAddress& address) { return is_loopback(address.host); });
    if (remote == listen->end()) return listen;
    return unexpected{
        usage_error(fmt::format("{}: remote access is not enabled for {}", flag, to_text(*remote)),
                    fmt::format("add {}, or listen at 127.0.0.1", remote_flag))};
}

/// Whether blocks are signed or the difficulty follows the miners, as it must where anyone may
/// join.
bool is_for_many_machines(const Parameters& parameters) {
    return parameters.schedule == TargetSchedule::asert || counts_gaps(parameters.schedule) ||
           parameters.is_signed();
}

/// Where a node listens by default.
std::vector<NetworkAddress> default_listening(const ChosenNetwork& network) {
    const std::uint16_t port = network.peer_port();
    if (!is_for_many_machines(network.parameters))
        return {{.host = ipv4_host(127, 0, 0, 1), .port = port}};
    std::vector<NetworkAddress> all{{.host = ipv4_host(0, 0, 0, 0), .port = port}};
    if (system::has_ipv6()) all.push_back({.host = Host{}, .port = port});
    return all;
}

/// The nodes of a network file are often in one building, so their private addresses count, and a
/// whole class may share a public one.
void follow_file(const NetworkFile& file, NodeOptions& options) {
    constexpr std::uint64_t bytes_per_kilobyte = 1'000;
    options.participant.address_realm = AddressRealm::private_network;
    options.limits.inbound.inbound_per_group_max = 60;
    options.dial = file.peers;
    if (file.least_fee_rate == 0) return;
    options.participant.mempool.fee_per_kilobyte_min =
        Amount{file.least_fee_rate * bytes_per_kilobyte};
    options.participant.mempool.dust_limit = keys::dust_limit(file.least_fee_rate);
}

Result<void> add_role(const NodeFlags& flags, const ChosenNetwork& network, NodeOptions& options) {
    if (flags.only_node && !network.file && is_for_many_machines(options.parameters)) {
        return unexpected{
            usage_error("--only-node: anyone may mine on the network " + options.parameters.name,
                        "leave the flag out, or create a network of your own")};
    }
    const bool is_signed = options.parameters.is_signed();
    if (is_signed && (flags.mining_threads != 0 || flags.hash_rate != 0 || flags.stratum ||
                      !flags.stratum_listen.empty()))
        return unexpected{
            usage_error("the blocks of this network are signed, and nobody mines",
                        "leave out --mine, --hash-rate and --stratum; a signer adds --sign KEY")};
    if (!is_signed && !flags.signing_key.empty())
        return unexpected{usage_error("--sign: the blocks of this network are mined",
                                      "use --mine, or create a network with --signer")};
    options.signing_key = flags.signing_key;
    if ((is_signed || options.parameters.schedule == TargetSchedule::bounded) &&
        !options.dial.empty())
        options.role = node::NodeRole::newcomer;
    if (flags.only_node) options.role = node::NodeRole::only_node;
    return {};
}

/// The maximum hash rate, or nothing for no maximum. On a network with a fixed target a processor
/// would find blocks all the time, so by default it is limited to one block per block interval.
/// A small network has the same limit, so that no member outworks the others by accident.
std::optional<double> hash_rate(const NodeFlags& flags, const Parameters& parameters) {
    if (flags.hash_rate > 0) return flags.hash_rate;
    if (parameters.schedule != TargetSchedule::fixed &&
        parameters.schedule != TargetSchedule::bounded)
        return std::nullopt;
    const auto target = target_from_compact(parameters.first_target());
    return work_of_target(*target).to_double() / parameters.block_interval_seconds;
}

Result<void> add_payout(const NodeFlags& flags, NodeOptions& options) {
    if (flags.payout.empty()) return {};
    const auto owner = owner_of_address(flags.payout, options.parameters.address_prefix);
    if (!owner) {
        return unexpected{
            usage_error(fmt::format("--payout {}: {}", flags.payout, owner.error().text),
                        "write an address of this network")};
    }
    options.participant.payout = *owner;
    return {};
}

Result<void> add_peers(const char* flag, const std::vector<std::string>& texts,
                       const ChosenNetwork& network, NodeOptions& options) {
    for (const std::string& text : texts) {
        const auto name = peer_named(text, network.peer_port());
        if (!name)
            return unexpected{
                usage_error(fmt::format("{}: {}", flag, name.error().what), name.error().advice)};
        if (std::ranges::count(options.dial, *name) == 0) options.dial.push_back(*name);
    }
    return {};
}

Result<void> add_copy(const NodeFlags& flags, NodeOptions& options) {
    if (flags.copy_folder.empty()) return {};
    if (!options.parameters.is_signed())
        return unexpected{usage_error("--copy: the blocks of this network are mined",
                                      "leave it out, and run a second node")};
    options.copy = {flags.copy_folder,
                    [genesis = options.parameters.genesis_hash](std::string_view text) {
                        const auto file = network_file_in(text, node::copy_network_name);
                        return file && parameters_of(*file).value().genesis_hash == genesis;
                    }};
    return {};
}

Result<void> add_addresses(const NodeFlags& flags, const ChosenNetwork& network,
                           NodeOptions& options) {
    const auto listen = addresses("--listen", flags.listen);
    if (!listen) return unexpected{listen.error()};
    options.listen_at = *listen;
    if (listen->empty() && !flags.no_listen && !flags.empty_lists.contains("listen"))
        options.listen_at = default_listening(network);
    if (!flags.connect.empty() || flags.empty_lists.contains("connect")) options.dial.clear();
    options.are_peers_named = !flags.connect.empty();
    if (auto added = add_peers("--connect", flags.connect, network, options); !added) return added;
    if (auto added = add_peers("--peer", flags.further_peers, network, options); !added)
        return added;
    options.advertises = !flags.no_advertise && is_for_many_machines(network.parameters);
    if (flags.advertise.empty()) return {};
    if (flags.no_advertise)
        return unexpected{
            usage_error("--advertise and --no-advertise contradict each other", "leave one out")};
    const auto advertised = flag_address("--advertise", flags.advertise);
    if (!advertised) return unexpected{advertised.error()};
    options.participant.advertised_address = *advertised;
    return {};
}

}  // namespace

Result<NodeOptions> node_options(const NodeFlags& flags, const ChosenNetwork& network) {
    NodeOptions options;
    options.parameters = network.parameters;
    options.version = program_version();
    options.folder =
        flags.folder.empty() ? network.data_folder() : std::filesystem::path{flags.folder};
    options.participant = node::default_participant_options(options.parameters);
    if (network.file) follow_file(*network.file, options);
    options.participant.outbound_slots = flags.outbound;
    options.participant.inbound_slots = flags.inbound;
    if (flags.inbound_per_group != 0)
        options.limits.inbound.inbound_per_group_max = flags.inbound_per_group;
    options.participant.mempool.bytes_max = flags.pool_megabytes * 1'000'000;
    options.ban_length = seconds(flags.ban_seconds);
    options.hashes_per_second = hash_rate(flags, options.parameters);
    options.hurries_when_overdue =
        flags.hash_rate == 0 && options.parameters.schedule == TargetSchedule::bounded;
    options.mining_threads = flags.mining_threads;
    options.index = flags.index;
    if (!flags.record_file.empty()) options.record = flags.record_file;
    if (auto added = add_addresses(flags, network, options); !added)
        return unexpected{added.error()};
    if (auto added = add_role(flags, network, options); !added) return unexpected{added.error()};
    if (auto added = add_payout(flags, options); !added) return unexpected{added.error()};
    if (auto added = add_copy(flags, options); !added) return unexpected{added.error()};
    if (!flags.allowed_peers.empty() || flags.empty_lists.contains("allow-peer")) {
        const auto allowed = keys(flags.allowed_peers);
        if (!allowed) return unexpected{allowed.error()};
        options.allowed_peers = *allowed;
    }
    return options;
}

Result<std::optional<rpc::HttpServerOptions>> rpc_options(const NodeFlags& flags,
                                                          const ChosenNetwork& network) {
    if (flags.no_rpc || flags.empty_lists.contains("rpc-listen")) return std::nullopt;
    rpc::HttpServerOptions options;
    const auto listen = addresses_in_clear("--rpc-listen", flags.rpc_listen, flags.rpc_allow_remote,
                                           "--rpc-allow-remote");
    if (!listen) return unexpected{listen.error()};
    options.addresses = *listen;
    if (options.addresses.empty()) {
        options.addresses = {{.host = ipv4_host(127, 0, 0, 1), .port = network.call_port()}};
    }
    options.allow_remote = flags.rpc_allow_remote;
    options.head_wait_max = seconds(flags.rpc_idle_seconds);
    return options;
}

Result<std::vector<rpc::RpcUser>> rpc_users(const NodeFlags& flags) {
    std::vector<rpc::RpcUser> users;
    for (const std::string& text : flags.rpc_users) {
        const auto user = rpc::rpc_user_from_text(text);
        if (!user) {
            return unexpected{
                usage_error("--rpc-user: expected the form NAME:SALT$HASH",
                            "'bezant rpc --make-user NAME' prints it; on a command line, "
                            "write it in single quotes")};
        }
        users.push_back(*user);
    }
    return users;
}

Result<std::optional<stratum::StratumServerOptions>> stratum_options(const NodeFlags& flags,
                                                                     const ChosenNetwork& network) {
    if (!flags.stratum && flags.stratum_listen.empty()) return std::nullopt;
    stratum::StratumServerOptions options;
    const auto listen = addresses_in_clear("--stratum-listen", flags.stratum_listen,
                                           flags.stratum_allow_remote, "--stratum-allow-remote");
    if (!listen) return unexpected{listen.error()};
    options.addresses = *listen;
    if (options.addresses.empty()) {
        options.addresses = {{.host = ipv4_host(127, 0, 0, 1), .port = network.mining_port()}};
    }
    options.allow_remote = flags.stratum_allow_remote;
    if (flags.stratum_difficulty > 0)
        options.difficulty = stratum::ShareDifficulty::at_most(flags.stratum_difficulty);
    return options;
}

node::LogLevel log_level(const NodeFlags& flags) {
    const auto found = std::ranges::find(node::log_level_names, flags.log_level);
    return static_cast<node::LogLevel>(found - node::log_level_names.begin());
}

std::optional<std::filesystem::path> log_file(const NodeFlags& flags) {
    if (flags.log_file.empty()) return std::nullopt;
    return flags.log_file;
}

}  // namespace bezant::cli
