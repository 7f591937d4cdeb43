// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <spdlog/logger.h>
#include <unistd.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <csignal>
#include <memory>
#include <optional>

#include "cli/common/command.hpp"
#include "cli/common/memory.hpp"
#include "cli/network/known_network.hpp"
#include "cli/node/config_file.hpp"
#include "cli/node/invited_epoch.hpp"
#include "cli/node/miner_key_warning.hpp"
#include "cli/node/node_joining.hpp"
#include "cli/node/node_options.hpp"
#include "cli/node/service_manager.hpp"
#include "cli/node/wallet_serving.hpp"
#include "node/log.hpp"
#include "node/node.hpp"
#include "node/rpc/client/address_file.hpp"
#include "node/rpc/http/cookie.hpp"
#include "node/rpc/http/http_server.hpp"
#include "node/stratum/stratum_server.hpp"
#include "system/entropy.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace {

/// Stops the node at the first signal. A second signal ends the process at once.
void stop_on_signal(boost::asio::signal_set& signals, node::Node& node) {
    signals.async_wait([&](const boost::system::error_code& cancelled, int) {
        if (cancelled) return;
        signals.clear();
        node.stop();
    });
}

/// Stops a node when standard input ends. What it reads is ignored.
class InputEnd {
public:
    InputEnd(boost::asio::io_context& loop, node::Node& node) : input_(loop), node_(node) {}

    [[nodiscard]] Result<void> watch() {
        boost::system::error_code error;
        input_.assign(::dup(STDIN_FILENO), error);
        if (!error) input_.native_non_blocking(true, error);
        if (error) {
            return unexpected{environment_error(
                fmt::format("--until-input-ends: cannot wait for standard input: {}",
                            error.message()),
                "connect standard input to a pipe")};
        }
        read();
        return {};
    }

private:
    void read() {
        input_.async_read_some(boost::asio::buffer(ignored_),
                               [this](const boost::system::error_code& error, std::size_t) {
                                   if (error == boost::asio::error::operation_aborted) return;
                                   if (!error) return read();
                                   node_.stop();
                               });
    }

    boost::asio::posix::stream_descriptor input_;
    node::Node& node_;
    std::array<char, 256> ignored_{};
};

void reopen_log_on_signal(boost::asio::signal_set& signals, node::Log& log) {
    signals.async_wait([&](const boost::system::error_code& cancelled, int) {
        if (cancelled) return;
        log.reopen();
        reopen_log_on_signal(signals, log);
    });
}

/// The server that answers calls, and the files in the node's folder by which callers find it.
struct RpcService {
    rpc::Cookie cookie;
    std::unique_ptr<system::HttpServer> server;
    rpc::AddressFile address;
};

/// Starts the server for mining programs, and logs where it listens. Null without options.
Result<std::unique_ptr<stratum::StratumServer>> start_stratum(
    boost::asio::io_context& loop, node::Node& node,
    const std::optional<stratum::StratumServerOptions>& options, const node::Log& log) {
    if (!options) return nullptr;
    auto server = stratum::StratumServer::start(loop, node, *options);
    if (!server) {
        return unexpected{
            environment_error(server.error().what, "choose another address with --stratum-listen")};
    }
    for (const NetworkAddress& address : (*server)->addresses())
        log.of(node::LogCategory::mining).info("stratum at {}", to_text(address));
    return *std::move(server);
}

/// Starts the server for calls and for the page, and logs where a browser finds the page. Null
/// without options. The cookie is made here.
Result<std::unique_ptr<RpcService>> start_rpc(boost::asio::io_context& loop, node::Node& node,
                                              std::optional<rpc::HttpServerOptions> options,
                                              rpc::AccessRules access, const node::Log& log) {
    if (!options) return nullptr;
    const std::filesystem::path folder = node.about().data_folder;
    std::array<Byte, 32> secret{};
    system::fill_with_entropy(secret);
    auto cookie = rpc::Cookie::write(folder, secret);
    if (!cookie) return unexpected{environment_error(cookie.error().what)};
    access.cookie = cookie->text();
    options->guessed = [&log](const Host& host, std::uint64_t count) {
        log.of(node::LogCategory::rpc)
            .warn("a call from {} had a wrong password or cookie; {} so far", to_text(host), count);
    };
    auto server = rpc::serve_node(loop, node, access, *options);
    if (!server) {
        return unexpected{
            environment_error(server.error().what, "choose another address with --rpc-listen")};
    }
    auto address = rpc::AddressFile::write(folder, (*server)->addresses().front());
    if (!address) return unexpected{address.error()};
    log.of(node::LogCategory::rpc)
        .info("see the ledger in a browser: http://{}/", to_text((*server)->addresses().front()));
    return std::make_unique<RpcService>(*std::move(cookie), *std::move(server),
                                        *std::move(address));
}

/// Reads the wallet of --wallet. It receives the rewards of mining unless --payout names an
/// address. They go to a key for change, because no payer is ever given one of those.
Result<void> add_wallet(const NodeFlags& flags, node::NodeOptions& options) {
    if (flags.wallet_file.empty()) return {};
    auto file = node::read_wallet_file(flags.wallet_file);
    if (!file) return unexpected{file.error()};
    const keys::BranchKeys& change = file->keys.back();
    if (!options.participant.payout && !change.keys.empty()) {
        const std::size_t index = std::min<std::size_t>(change.used, change.keys.size() - 1);
        options.participant.payout = public_key_hash(change.keys[index]);
    }
    options.wallet = node::WalletSource{.path = flags.wallet_file, .file = *std::move(file)};
    return {};
}

/// Returns freed memory to the system at regular intervals while the loop runs.
void return_memory_regularly(boost::asio::steady_timer& timer) {
    constexpr std::chrono::seconds interval{1};
    timer.expires_after(interval);
    timer.async_wait([&timer](const auto& cancelled) {
        if (cancelled) return;
        return_freed_memory();
        return_memory_regularly(timer);
    });
}

/// What the node is to follow.
struct NodeGoal {
    ChosenNetwork network;
    std::string invited_epoch;  ///< empty unless --join names one
};

/// Completes the flags from the configuration, the invitation, the folder and the wallet.
Result<NodeGoal> apply_settings(CLI::App& app, NodeFlags& flags) {
    for (const std::string& file : {flags.config_file, flags.club_settings}) {
        if (file.empty()) continue;
        auto empty_lists = read_config_file(app, file);
        if (!empty_lists) return unexpected(empty_lists.error());
        flags.empty_lists.merge(*empty_lists);
    }
    if (!flags.core_files) {
        if (const auto forbidden = system::forbid_core_files(); !forbidden)
            return unexpected(forbidden.error());
    }
    const auto epoch =
        app.count("--join") == 0 ? Result<std::string>{} : apply_invitation(app, flags);
    if (!epoch) return unexpected(epoch.error());
    const auto name =
        flags.network.empty() ? known_network(flags.folder, flags.wallet_file) : flags.network;
    if (!name) return unexpected(name.error());
    flags.network = *name;
    const auto network = network_named(flags.network);
    if (!network) return unexpected(network.error());
    if (app.count("--outbound") == 0)
        flags.outbound = node::default_participant_options(network->parameters).outbound_slots;
    return NodeGoal{*network, *epoch};
}

/// What the flags say of the node's servers.
struct ServerOptions {
    std::optional<rpc::HttpServerOptions> rpc;
    rpc::AccessRules access;
    std::optional<stratum::StratumServerOptions> stratum;
    WalletServingOptions wallets;
};

Result<ServerOptions> server_options(const NodeFlags& flags, const ChosenNetwork& network) {
    const auto rpc = rpc_options(flags, network);
    if (!rpc) return unexpected{rpc.error()};
    const auto users = rpc_users(flags);
    if (!users) return unexpected{users.error()};
    const auto stratum = stratum_options(flags, network);
    if (!stratum) return unexpected{stratum.error()};
    const auto wallets = wallet_serving_options(flags);
    if (!wallets) return unexpected{wallets.error()};
    return ServerOptions{
        *rpc, {.cookie = {}, .hosts = flags.rpc_hosts, .users = *users}, *stratum, *wallets};
}

void warn_of_risks(const NetworkFile& file, const node::NodeOptions& options, node::Node& node,
                   const node::Log& log) {
    spdlog::logger& chain = log.of(node::LogCategory::chain);
    if (const auto weakness = weakness_of(file); !weakness.empty()) return chain.warn(weakness);
    if (const SignedChain* const signing = node.participant().signed_chain();
        signing != nullptr && signing->voter().key()) {
        const PublicKey& key = node.participant().public_key();
        if (!position_in(signing->epochs().current().signers, key))
            chain.warn("the key {} of --sign does not sign until a handover names it",
                       short_keys({key}));
    } else if (signing != nullptr && has_joined_key(options.folder)) {
        chain.warn("the key in this node's folder does not sign: start it with --join, as before");
    }
    if (options.mining_threads != 0 && options.role == node::NodeRole::member &&
        node.participant().chain().height() == Height{0}) {
        chain.warn(
            "this node knows no peer, and begins a chain of its own. If the network runs "
            "elsewhere, stop now, and add --connect HOST: this chain could undo the real one");
    }
}

ExitCode run_node(CLI::App& app, NodeFlags& flags) {
    keep_freed_memory_for({});  // what the start frees is not needed again
    // A closed pipe would end the node, and a terminal may stop a background job that writes.
    for (const int signal : {SIGPIPE, SIGTTOU}) (void)std::signal(signal, SIG_IGN);
    const auto goal = apply_settings(app, flags);
    if (!goal) return print_failure(goal.error());
    const ChosenNetwork& network = goal->network;
    auto options = node_options(flags, network);
    if (!options) return print_failure(options.error());
    auto servers = server_options(flags, network);
    if (!servers) return print_failure(servers.error());
    auto& rpc = servers->rpc;
    if (auto added = add_wallet(flags, *options); !added) return print_failure(added.error());
    const auto log = node::Log::open(log_level(flags), log_file(flags));
    if (!log) return print_failure(log.error());
    // Declared before the node, so that pending handlers are destroyed after it.
    boost::asio::io_context loop{1};
    // From here on signals are queued until the loop runs.
    boost::asio::signal_set stop_signals{loop, SIGINT, SIGTERM};
    boost::asio::signal_set reopen_signals{loop, SIGHUP};
    // Scripts wait for this file to go, so it goes only after the store is closed.
    std::unique_ptr<rpc::AddressFile> address_file;
    const auto node =
        node::Node::start(loop.get_executor(), *options, **log, [&loop] { loop.stop(); });
    if (!node) return print_failure(node.error());
    remember_network(options->folder, flags.network);
    if (network.file) warn_of_risks(*network.file, *options, **node, **log);
    if (!flags.invitation.empty()) print_signing_key(**node);
    // NOLINTNEXTLINE(misc-const-correctness): its timer changes it
    InvitedEpoch invited_epoch{loop, **node, goal->invited_epoch, **log};
    // NOLINTNEXTLINE(misc-const-correctness): the node changes its listeners
    MinerKeyWarning miner_key_warning{**node, **log};
    const bool mines = options->mining_threads != 0 || servers->stratum.has_value();
    if (mines && !options->participant.payout) miner_key_warning.warn_of_missing_payout();
    const auto stratum_server = start_stratum(loop, **node, servers->stratum, **log);
    if (!stratum_server) return print_failure(stratum_server.error());
    if (rpc && *stratum_server) rpc->workers = &(*stratum_server)->workers();
    const auto wallets = WalletServing::start(loop, **node, servers->wallets, **log);
    if (!wallets) return print_failure(wallets.error());
    serving::WalletServer* const wallet_server = (*wallets)->server();
    if (wallet_server != nullptr) admit_joining_nodes(*wallet_server, **node, *options, network);
    if (rpc) rpc->wallets = wallet_server;
    const auto service = start_rpc(loop, **node, rpc, servers->access, **log);
    if (!service) return print_failure(service.error());
    if (*service) address_file = std::make_unique<rpc::AddressFile>(std::move((*service)->address));
    stop_on_signal(stop_signals, **node);
    InputEnd input_end{loop, **node};
    if (flags.until_input_ends) {
        if (const auto watched = input_end.watch(); !watched) return print_failure(watched.error());
    }
    reopen_log_on_signal(reopen_signals, **log);
    keep_freed_memory_for(std::chrono::milliseconds{25});
    boost::asio::steady_timer memory_timer{loop};
    return_memory_regularly(memory_timer);
    notify_ready();
    loop.run();
    return ExitCode::good;
}

Result<void> check_node(CLI::App& app, NodeFlags& flags) {
    const auto goal = apply_settings(app, flags);
    if (!goal) return unexpected{goal.error()};
    if (const auto options = node_options(flags, goal->network); !options)
        return unexpected{options.error()};
    if (const auto servers = server_options(flags, goal->network); !servers)
        return unexpected{servers.error()};
    return {};
}

}  // namespace

Command add_node_check(CLI::App& program) {
    CLI::App* app = program.add_subcommand("node");
    const auto flags = std::make_shared<NodeFlags>();
    add_node_flags(*app, *flags);
    return {app, [app, flags] { return exit_code_of(check_node(*app, *flags)); }};
}

Command add_node(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "node", "Run a node: join a network, keep its ledger on disk, mine, and serve RPC");
    const auto flags = std::make_shared<NodeFlags>();
    add_node_flags(*app, *flags);
    app->footer(
        "Ctrl+C or SIGTERM stops the node.\n"
        "Example: bezant node --network local --data one --listen 127.0.0.1:7001");
    return {app, [app, flags] { return run_node(*app, *flags); }};
}

}  // namespace bezant::cli
