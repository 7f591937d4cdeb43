// SPDX-License-Identifier: Apache-2.0
// The flags of `bezant node`, with their help.
#include "cli/common/flag_values.hpp"
#include "cli/node/node_options.hpp"
#include "cli/node/public_name.hpp"

namespace bezant::cli {

namespace {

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
    option("--join", flags.invitation, "INVITATION",
           "Join the network of this invitation for wallets, in place of --network. The node also "
           "keeps an index, serves wallets at 0.0.0.0:7434, and on a signed network makes a key "
           "for --sign in its data directory");
    option("--data", flags.folder, "FOLDER",
           "Data directory, for keys and ledger (default: $BEZANT_DATA, or ~/.bezant/NETWORK)")
        ->envname(data_variable);
    option("--wallet", flags.wallet_file, "FILE",
           "Wallet file (.bzw) of this node: it shows the wallet's balance and pays from it");
    option("--sign", flags.signing_key, "FILE",
           "Sign the blocks of a signed network with this key. Its record of votes, FILE.votes, "
           "must stay with it");
    option("--copy", flags.copy_folder, "FOLDER",
           "Mirror the signed blocks to this directory, and restore missing blocks from it. It "
           "must contain the network file, as network.toml");
    app.add_flag("--index", flags.index,
                 "Keep an index of all transactions and addresses, so that calls can look them up");
    option("--mempool-size", flags.pool_megabytes, "MEGABYTES",
           "Size of the mempool; the payments with the lowest fees are evicted (default: "
           "100)")
        ->check(allow_whole_number(1, 100));
    option("--config", flags.config_file, "FILE",
           "Read flags from a TOML file, as in: network = \"local\". The command line takes "
           "precedence. 'bezant config' prints an example");
    app.add_option("--club-settings", flags.club_settings)->group("");
}

void add_connection_flags(CLI::App& app, NodeFlags& flags) {
    constexpr const char* group = "Connections with peers";
    const auto option = option_adder(app, group);
    option("--listen", flags.listen, "ADDRESS",
           "Accept connections at this address; may be repeated (default: the network's port, on "
           "loopback for local and classroom, otherwise on all interfaces)")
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
    option("--peer", flags.further_peers, "HOST",
           "Connect to this name or address, too, as if the network file named it; may be repeated")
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
           "Maximum inbound connections from one group of public addresses, a /16 of IPv4 or a /32 "
           "of IPv6 (default: 60 with a network file, otherwise 16)")
        ->default_str("")
        ->check(allow_whole_number(1, 10'000));
    option("--ban-time", flags.ban_seconds, "SECONDS",
           "Ban a public address for this long after a node there has violated the protocol; 0: "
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
           "Accept this name in the Host header of RPC calls; may be repeated")
        ->allow_extra_args(false);
    option("--rpc-user", flags.rpc_users, "USER",
           "Allow this RPC user, with a password, in addition to the cookie; may be repeated. "
           "'bezant rpc --make-user NAME' prints the value")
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
    option("--plain-http", flags.plain_http, "WHO",
           "Which wallets are served without --public: 'local' for private addresses and this "
           "machine's subnets, or 'all' (default: all; a new club has local)")
        ->check(allow_one_of(std::vector<std::string>{"local", "all"}));
    option(
        "--wallets-url", flags.wallets_url, "URL",
        "Invite wallets to this URL of a reverse proxy (default: the address of --serve-wallets)");
    option("--public", flags.public_name, "NAME",
           "Invite wallets to https://NAME, and serve them only through the reverse proxy on this "
           "machine, at the port of --serve-wallets")
        ->check(allow_public_name());
    app.add_flag("--keep-plain", flags.keeps_plain,
                 "With --public, go on serving private addresses without TLS, for members who keep "
                 "their wallets there")
        ->group("Light wallets");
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
           "Record all input events of this node, for 'bezant replay'. If the file exists, the "
           "record goes to FILE.2, and so on");
    app.add_flag("--until-input-ends", flags.until_input_ends,
                 "Stop when standard input ends, so that the node ends with the program that "
                 "started it")
        ->group(group);
    app.add_flag("--core-files", flags.core_files,
                 "Allow core dumps after a crash. They contain keys and passwords")
        ->group(group);
}

}  // namespace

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
