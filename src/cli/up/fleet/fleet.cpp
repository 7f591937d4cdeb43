// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/fleet.hpp"

#include <fmt/format.h>

#include <array>
#include <chrono>
#include <csignal>
#include <thread>
#include <utility>

#include "cli/up/fleet/node_clock.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/codec.hpp"
#include "core/text/json.hpp"
#include "sim/mining/hash_rate.hpp"
#include "system/wall_clock.hpp"

namespace bezant::fleet {

namespace {

using sim::ParticipantId;

/// Time limits for operations that take milliseconds, unless the machine is busy.
constexpr Duration start_wait_max = seconds(60);
constexpr Duration end_wait_max = seconds(10);
/// How often a condition is checked while no node reports an event.
constexpr std::chrono::milliseconds look_interval{10};
constexpr double microhertz = 1e-6;

std::chrono::microseconds as_chrono(Duration span) {
    return std::chrono::microseconds{span.microseconds};
}

/// Returns the port in `localaddresses` of a reply to getnetworkinfo.
std::optional<std::int64_t> port_in(std::string_view network_info) {
    boost::system::error_code error;
    const boost::json::value info = json_or_null(network_info);
    const boost::json::value* port = info.find_pointer("/localaddresses/0/port", error);
    if (port == nullptr || !port->is_int64()) return std::nullopt;
    return port->get_int64();
}

}  // namespace

Result<std::unique_ptr<Fleet>> Fleet::start(const sim::Scenario& scenario, const sim::Graph& graph,
                                            const FleetOptions& options) {
    auto preparation = prepare(scenario, options.names, options.folder, options.others);
    if (!preparation) return unexpected{preparation.error()};
    for (const Member& member : preparation->members)
        if (auto set = sets_clocks(scenario) ? set_clock(member.folder, {}) : Result<void>{}; !set)
            return unexpected{set.error()};
    std::unique_ptr<Fleet> fleet{new Fleet{scenario, *std::move(preparation), options}};
    for (const auto step : {&Fleet::launch, &Fleet::await}) {
        for (ParticipantId who = 0; who < scenario.participants; ++who)
            if (auto done = std::invoke(step, fleet, who); !done) return unexpected{done.error()};
    }
    if (auto connected = fleet->connect(graph); !connected) return unexpected{connected.error()};
    return fleet;
}

Fleet::Fleet(const sim::Scenario& scenario, Preparation preparation, FleetOptions options)
    : options_(std::move(options)),
      preparation_(std::move(preparation)),
      started_at_(system::time_of_day()),
      world_(scenario, preparation_, started_at_),
      nodes_(scenario.participants),
      addresses_(scenario.participants),
      streams_(scenario.participants) {
    signals_.add(SIGINT);
    signals_.add(SIGTERM);
    signals_.async_wait([this](const boost::system::error_code& cancelled, int) {
        if (!cancelled) failure_ = Error{.what = "interrupted", .kind = ErrorKind::interrupted};
    });
}

Fleet::~Fleet() { stop(); }

Result<void> Fleet::launch(ParticipantId who) {
    const Member& member = preparation_.members[who];
    const sim::HashRate rate = preparation_.parameters.is_signed()
                                   ? sim::HashRate{}
                                   : sim::hash_rates(world_.scenario())[who];
    auto process = NodeProcess::start(
        {.program = options_.program,
         .folder = member.folder,
         .network = preparation_.network,
         .wallet = member.wallet,
         .hashes_per_second = static_cast<double>(rate.per_million_seconds) * microhertz,
         .signing_key = member.signing_key,
         .has_own_clock = sets_clocks(world_.scenario())});
    if (!process) return unexpected{process.error()};
    nodes_[who].emplace(*std::move(process));
    return {};
}

/// Waits until a node that was launched answers, learns its address, and follows its events.
Result<void> Fleet::await(ParticipantId who) {
    const auto answers = [&] {
        const auto so = node(who).answers();
        if (!so) failure_ = so.error();
        return so && *so;
    };
    if (auto ready = wait_until(answers, "all nodes answer", start_wait_max); !ready) return ready;
    const auto info = call(who, "getnetworkinfo");
    if (!info) return unexpected{info.error()};
    addresses_[who] = fmt::format("127.0.0.1:{}", port_in(*info).value_or(0));
    return options_.listens ? listen(who) : Result<void>{};
}

Result<void> Fleet::stop_node(ParticipantId who, bool leaves) {
    streams_[who].reset();
    NodeProcess process = std::move(node(who));  // its destructor kills it
    nodes_[who].reset();
    world_.stopped(who);
    if (!leaves) return {};
    process.ask_to_end();
    return wait_until([&] { return process.has_ended(); }, "a node has left", start_wait_max);
}

Result<void> Fleet::restart_node(ParticipantId who) {
    const Time now = system::time_of_day();
    if (auto launched = launch(who); !launched) return launched;
    if (auto ready = await(who); !ready) return ready;
    if (auto mines = is_mining_ ? switch_miner(who, true) : Result<void>{}; !mines) return mines;
    const auto tip = call(who, "getbestblockhash");
    if (!tip) return unexpected{tip.error()};
    return world_.started(who, fixed_from_hex_reversed<BlockHash>(*tip).value_or(BlockHash{}), now,
                          [this, who](const BlockHash& hash) { return fetch(who, hash); });
}

Result<void> Fleet::switch_miner(ParticipantId who, bool on) {
    if (!is_running(who) || sim::hash_rates(world_.scenario())[who].per_million_seconds == 0)
        return {};
    const auto done = call(who, "setmining", std::array{std::string{on ? "1" : "0"}});
    if (!done) return unexpected{done.error()};
    return {};
}

Result<void> Fleet::switch_mining(bool on) {
    is_mining_ = on;
    for (ParticipantId who = 0; who < world_.size(); ++who)
        if (auto done = switch_miner(who, on); !done) return done;
    return {};
}

Result<void> Fleet::set_link(sim::Edge link, bool is_wanted) {
    if (!is_running(link.low)) return {};
    const std::string& address = addresses_[link.high];
    const auto called =
        call(link.low, "addnode", std::array{address, std::string{is_wanted ? "add" : "remove"}});
    if (!called) return unexpected{called.error()};
    // The connection may have ended already.
    if (!is_wanted) std::ignore = call(link.low, "disconnectnode", std::array{address});
    return {};
}

Result<void> Fleet::listen(ParticipantId who) {
    auto stream = rpc::EventClient::connect(
        loop_.get_executor(), node(who).answers_at(),
        {.told = [this, who](std::string_view event) { on_event(who, event); },
         .ended =
             [this, who](const std::string& why) {
                 if (!is_ending_ && is_running(who) && !failure_) failure_ = environment_error(why);
             }});
    if (!stream) return unexpected{stream.error()};
    streams_[who] = *std::move(stream);
    return {};
}

Result<void> Fleet::connect(const sim::Graph& graph) {
    for (const sim::Edge& edge : graph.edges())
        if (auto linked = set_link(edge, true); !linked) return linked;
    return wait_for_links(graph);
}

Result<void> Fleet::wait_for_links(const sim::Graph& graph) {
    for (ParticipantId who = 0; who < world_.size(); ++who) {
        const auto is_linked = [&] {
            const auto count = call(who, "getconnectioncount");
            if (!count) failure_ = count.error();
            return count && *count == std::to_string(graph.degree(who));
        };
        if (auto linked = wait_until(is_linked, "all nodes are connected", start_wait_max); !linked)
            return linked;
    }
    return {};
}

Result<std::string> Fleet::call(ParticipantId who, std::string_view method,
                                std::span<const std::string> words) {
    if (!is_running(who)) return unexpected{check_error(fmt::format("participant {} is off", who))};
    return node(who).call(method, words);
}

std::optional<TransactionIndex> Fleet::fetch_payment(ParticipantId who, const std::string& id) {
    const auto digits = call(who, "getrawtransaction", std::array{id});
    const auto bytes = digits ? from_hex(*digits) : std::nullopt;
    if (!bytes) return std::nullopt;
    auto payment = transaction_from_bytes(*bytes);
    if (!payment) return std::nullopt;
    return world_.add_payment(*std::move(payment));
}

Result<void> Fleet::call_all(std::string_view method, std::span<const std::string> words) {
    for (ParticipantId who = 0; who < world_.size(); ++who) {
        if (!is_running(who)) continue;
        if (auto called = call(who, method, words); !called) return unexpected{called.error()};
    }
    return {};
}

void Fleet::on_event(ParticipantId who, std::string_view event) {
    auto reported = reported_event_from(event);
    if (!reported || failure_ || !is_running(who)) return;
    if (sets_clocks(world_.scenario())) reported->at = system::time_of_day();
    const auto processed = world_.process(
        who, *reported, [this, who](const BlockHash& hash) { return fetch(who, hash); });
    if (!processed) failure_ = check_error(processed.error().what);
    if (processed && watcher_) watcher_(who, *reported);
}

Result<Block> Fleet::fetch(ParticipantId who, const BlockHash& hash) {
    const std::string shown = to_hex_reversed(hash.view());
    const auto answer = call(who, "getblock", std::array{shown, std::string{"0"}});
    if (!answer) return unexpected{answer.error()};
    if (const auto bytes = from_hex(*answer)) {
        if (auto block = block_from_bytes(*bytes)) return *std::move(block);
    }
    return unexpected{
        check_error(fmt::format("participant {} did not return block {}", who, shown))};
}

std::optional<Error> Fleet::first_failure() {
    if (failure_) return failure_;
    for (std::optional<NodeProcess>& process : nodes_) {
        if (auto ended = process ? process->end() : std::nullopt) return environment_error(*ended);
    }
    return std::nullopt;
}

Result<void> Fleet::wait_until(const std::function<bool()>& is_so, std::string_view what,
                               std::optional<Duration> wait_max) {
    const auto begun = std::chrono::steady_clock::now();
    while (true) {
        const bool so = is_so();
        if (auto failure = first_failure()) return unexpected{*failure};
        if (so) return {};
        if (wait_max && std::chrono::steady_clock::now() - begun > as_chrono(*wait_max)) {
            return unexpected{check_error(fmt::format("timed out waiting until {}", what))};
        }
        loop_.run_one_for(look_interval);
    }
}

Result<void> Fleet::pause(Duration length) {
    const auto end = std::chrono::steady_clock::now() + as_chrono(length);
    return wait_until([end] { return std::chrono::steady_clock::now() >= end; }, "time passes",
                      std::nullopt);
}

Duration Fleet::elapsed() const { return system::time_of_day() - started_at_; }

void Fleet::stop() {
    is_ending_ = true;
    streams_.clear();
    for (std::optional<NodeProcess>& process : nodes_)
        if (process) process->ask_to_end();
    const auto end = std::chrono::steady_clock::now() + as_chrono(end_wait_max);
    for (const std::optional<NodeProcess>& process : nodes_) {
        while (process && !process->has_ended() && std::chrono::steady_clock::now() < end)
            std::this_thread::sleep_for(look_interval);
    }
    nodes_.clear();
}

}  // namespace bezant::fleet
