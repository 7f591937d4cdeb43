// SPDX-License-Identifier: Apache-2.0
#include "cli/node/node_options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "cli/common/flag_values.hpp"
#include "cli/view/flag_address.hpp"
#include "core/base/hex.hpp"
#include "core/keys/coin_choice.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/target.hpp"
#include "core/version/version.hpp"
#include "system/http/endpoint.hpp"
#include "system/http/listen.hpp"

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

Result<void> add_addresses(const NodeFlags& flags, const ChosenNetwork& network,
                           NodeOptions& options) {
    const auto listen = addresses("--listen", flags.listen);
    if (!listen) return unexpected{listen.error()};
    options.listen_at = *listen;
    if (listen->empty() && !flags.no_listen && !flags.empty_lists.contains("listen"))
        options.listen_at = default_listening(network);
    if (!flags.connect.empty() || flags.empty_lists.contains("connect")) options.dial.clear();
    options.are_peers_named = !flags.connect.empty();
    for (const std::string& text : flags.connect) {
        const auto name = peer_named(text, network.peer_port());
        if (!name)
            return unexpected{usage_error("--connect: " + name.error().what, name.error().advice)};
        options.dial.push_back(*name);
    }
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

/// Returns a function that adds an option with its placeholder and help text to a group of --help.
auto option_adder(CLI::App& app, const char* group) {
    return [&app, group](const char* name, auto& value, const char* type, const char* meaning) {
        CLI::Option* const added =
            app.add_option(name, value, meaning)->option_text(type)->group(group);
        // An amount of 0 stands for no value, so it is no default to be shown.
        if constexpr (std::is_floating_point_v<std::remove_cvref_t<decltype(value)>>) return added;
        return added->capture_default_str();
    };
}

void add_general_flags(CLI::App& app, NodeFlags& flags) {
    const auto option = option_adder(app, app.option_defaults()->get_group().c_str());
    option("--network", flags.network, "NAME|FILE",
           "Network to join: main, test, local or classroom; a file of 'bezant network create'; or "
           "a ledger file (.bzt), to join the network of that ledger (default: that of --data or "
           "--wallet, otherwise local)")
        ->check(no_such_network);
    option(
        "--join", flags.invitation, "INVITATION",
        "Join the network of this invitation for wallets, in place of --network. The node also "
        "keeps an index, serves wallets at 0.0.0.0:7434, and on a signed network makes a key for "
        "--sign in its folder");
    option("--data", flags.folder, "FOLDER",
           "Folder for keys and ledger (default: $BEZANT_DATA, or ~/.bezant/NETWORK)")
        ->envname(data_variable);
    option("--wallet", flags.wallet_file, "FILE",
           "Wallet file (.bzw) of this node: it shows the wallet's balance and pays from it");
    option("--sign", flags.signing_key, "FILE",
           "Sign the blocks of a signed network with this key. Its record of votes, FILE.votes, "
           "must stay with it");
    app.add_flag("--index", flags.index,
                 "Keep an index of all transactions and addresses, so that calls can look them up");
    option("--mempool-size,--pool-size", flags.pool_megabytes, "MEGABYTES",
           "Size of the mempool; the payments with the lowest fees are evicted (default: "
           "100)")
        ->check(allow_whole_number(1, 100));
    option("--config", flags.config_file, "FILE",
           "Read flags from a TOML file, as in: network = \"local\". The command line takes "
           "precedence. 'bezant config' prints an example");
}

void add_connection_flags(CLI::App& app, NodeFlags& flags) {
    constexpr const char* group = "Connections with peers";
    const auto option = option_adder(app, group);
    option("--listen", flags.listen, "ADDRESS",
           "Accept connections at this address; may be repeated (default: the network's own port, "
           "on local and classroom for this machine, otherwise for all)")
        ->allow_extra_args(false);
    app.add_flag("--no-listen", flags.no_listen, "Accept no connections")->group(group);
    app.add_flag("--only-node", flags.only_node,
                 "No other node of this network mines, so this one is up to date without peers")
        ->group(group);
    option("--connect", flags.connect, "HOST",
           "Connect to this name or address, and again whenever the connection is lost; may be "
           "repeated "
           "(default: the peers of the network file)")
        ->allow_extra_args(false);
    option("--allow-peer", flags.allowed_peers, "KEY",
           "Connect only with nodes that have this key; may be repeated (default: all nodes)")
        ->allow_extra_args(false);
    option("--advertise", flags.advertise, "ADDRESS",
           "Tell peers that this node can be reached at this address (default: where it listens; "
           "on local and classroom nothing)");
    app.add_flag("--no-advertise", flags.no_advertise, "Tell peers no address of this node")
        ->group(group);
    option("--outbound", flags.outbound, "NUMBER",
           "Number of outbound connections to peers that the node chooses itself (default: 8, and "
           "16 on a signed network)")
        ->check(allow_whole_number(0, 1'000));
    option("--inbound", flags.inbound, "NUMBER", "Maximum inbound connections (default: 117)")
        ->check(allow_whole_number(0, 10'000));
    option("--inbound-per-group", flags.inbound_per_group, "NUMBER",
           "Maximum inbound connections from one public address and its neighbours, a /16 of IPv4 "
           "or a /32 of IPv6 (default: 60 with a network file, otherwise 16)")
        ->default_str("")
        ->check(allow_whole_number(1, 10'000));
    option("--ban-time", flags.ban_seconds, "SECONDS",
           "Refuse a public address for this long after a node there has broken the protocol; 0: "
           "only disconnect that node (default: 86400)")
        ->check(allow_whole_number(0, 31'536'000));
}

void add_mining_flags(CLI::App& app, NodeFlags& flags) {
    const auto option = option_adder(app, "Mining");
    option("--mine", flags.mining_threads, "THREADS", "Mine with this many threads (default: 0)")
        ->check(allow_whole_number(0, 1'024));
    option("--hash-rate", flags.hash_rate, "NUMBER",
           "Maximum hashes per second of all mining threads together (default: on local, "
           "classroom and networks with bounded difficulty adjustment, enough for one block of the "
           "first "
           "difficulty in each block interval; otherwise no maximum)")
        ->check(allow_number(0.001, 1e15));
    option("--payout", flags.payout, "ADDRESS",
           "Address that receives the rewards of mining (default: the wallet, or without one the "
           "node's miner.key, from which 'bezant rpc collectrewards' pays)");
}

void add_rpc_flags(CLI::App& app, NodeFlags& flags) {
    constexpr const char* group = "RPC for programs (JSON-RPC, REST, metrics)";
    const auto option = option_adder(app, group);
    option("--rpc-listen", flags.rpc_listen, "ADDRESS",
           "Listen for RPC at this address; may be repeated (default: 127.0.0.1, at the network's "
           "own port)")
        ->allow_extra_args(false);
    app.add_flag("--no-rpc", flags.no_rpc, "Do not listen for RPC")->group(group);
    app.add_flag("--rpc-allow-remote", flags.rpc_allow_remote,
                 "Allow --rpc-listen to serve other machines. Nothing is encrypted")
        ->group(group);
    option("--rpc-host", flags.rpc_hosts, "NAME",
           "Answer RPC calls that use this host name for this machine; may be repeated")
        ->allow_extra_args(false);
    option("--rpc-user", flags.rpc_users, "USER",
           "Let this user call with a password, besides those who can read the cookie; may be "
           "repeated. 'bezant rpc --make-user NAME' prints the value")
        ->allow_extra_args(false);
    option("--rpc-idle-time", flags.rpc_idle_seconds, "SECONDS",
           "Close connections that send no request for this long (default: 30)")
        ->check(allow_whole_number(1, 86'400));
}

void add_stratum_flags(CLI::App& app, NodeFlags& flags) {
    constexpr const char* group = "Mining programs (Stratum v1)";
    const auto option = option_adder(app, group);
    app.add_flag("--stratum", flags.stratum,
                 "Give work to mining programs on this machine, at the network's own port")
        ->group(group);
    option("--stratum-listen", flags.stratum_listen, "ADDRESS",
           "Give work to mining programs at this address instead; may be repeated")
        ->allow_extra_args(false);
    app.add_flag("--stratum-allow-remote", flags.stratum_allow_remote,
                 "Allow --stratum-listen to serve other machines. Nothing is encrypted")
        ->group(group);
    option("--stratum-difficulty", flags.stratum_difficulty, "NUMBER",
           "Difficulty of shares, rounded down to a power of two (default: chosen for each mining "
           "program by its speed)")
        ->check(allow_number(1e-10, 1e18));
}

void add_serving_flags(CLI::App& app, NodeFlags& flags) {
    const auto option = option_adder(app, "Light wallets");
    option("--serve-wallets", flags.serve_wallets, "ADDRESS",
           "Serve light wallets at this address, such as 0.0.0.0:7434, and print "
           "their invitation. Needs --index. Nothing is encrypted");
    option("--wallets-url", flags.wallets_url, "URL",
           "Invite wallets to this URL, at which a proxy passes their requests on (default: the "
           "address of --serve-wallets)");
    option("--wallets-page", flags.wallets_page, "URL",
           "Let all links open the page of this other server, at which the members' phones keep "
           "their wallets (default: this node's own page)");
}

void add_log_flags(CLI::App& app, NodeFlags& flags) {
    constexpr const char* group = "Log, record and process";
    const auto option = option_adder(app, group);
    option("--log", flags.log_level, "LEVEL",
           "Lowest level to log: debug, info, warning, error or off (default: info)")
        ->check(allow_one_of(
            std::vector<std::string>{node::log_level_names.begin(), node::log_level_names.end()}));
    option("--log-file", flags.log_file, "FILE",
           "Write the log to this file (default: standard error). SIGHUP reopens the file");
    option("--record", flags.record_file, "FILE",
           "Record everything that enters this node, for 'bezant replay'. If the file exists, the "
           "record goes to FILE.2, and so on");
    app.add_flag("--until-input-ends", flags.until_input_ends,
                 "Stop when standard input ends, so that the node ends with the program that "
                 "started it")
        ->group(group);
    app.add_flag("--core-files", flags.core_files,
                 "Allow core files after a crash. They contain keys and passwords")
        ->group(group);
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

void add_node_flags(CLI::App& app, NodeFlags& flags) {
    const ParticipantOptions defaults =
        node::default_participant_options(*built_in_parameters("main"));
    flags.outbound = defaults.outbound_slots;
    flags.inbound = defaults.inbound_slots;
    add_general_flags(app, flags);
    add_connection_flags(app, flags);
    add_mining_flags(app, flags);
    add_rpc_flags(app, flags);
    add_stratum_flags(app, flags);
    add_serving_flags(app, flags);
    add_log_flags(app, flags);
}

}  // namespace bezant::cli
