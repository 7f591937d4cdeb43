// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "cli/up/fleet/node_process.hpp"
#include "cli/up/fleet/observed_fleet.hpp"
#include "cli/up/fleet/preparation.hpp"
#include "core/base/result.hpp"
#include "node/rpc/client/event_client.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::fleet {

struct FleetOptions {
    std::filesystem::path program;   ///< `bezant`
    std::filesystem::path folder;    ///< folder for all participants; must not contain a fleet
    std::vector<std::string> names;  ///< names of the participants' folders
    /// Further coins of the genesis block, which belong to none of them.
    std::vector<Output> others{};
    /// Whether to follow the nodes' events. Otherwise `world` keeps its initial state.
    bool listens = true;
};

/// The participants of a scenario as nodes: processes on this machine, connected over loopback as
/// the graph says. While it exists, it handles SIGINT and SIGTERM.
class Fleet {
public:
    /// Starts the nodes, and returns when all of them answer calls and are connected. The graph
    /// must be connected and have as many nodes as the scenario has participants.
    [[nodiscard]] static Result<std::unique_ptr<Fleet>> start(const sim::Scenario& scenario,
                                                              const sim::Graph& graph,
                                                              const FleetOptions& options);
    /// Kills the nodes that have not ended.
    ~Fleet();
    Fleet(const Fleet&) = delete;
    Fleet& operator=(const Fleet&) = delete;

    [[nodiscard]] ObservedFleet& world() { return world_; }
    [[nodiscard]] const Preparation& preparation() const { return preparation_; }
    [[nodiscard]] bool is_running(sim::ParticipantId who) const { return nodes_[who].has_value(); }
    /// The node must be running.
    [[nodiscard]] NodeProcess& node(sim::ParticipantId who) { return nodes_[who].value(); }

    /// Calls a method of one node; see NodeProcess::call.
    [[nodiscard]] Result<std::string> call(sim::ParticipantId who, std::string_view method,
                                           std::span<const std::string> words = {});
    /// Calls a method of every node that runs.
    [[nodiscard]] Result<void> call_all(std::string_view method,
                                        std::span<const std::string> words = {});

    /// Fetches a payment from a node's mempool, and adds it to `world`. Returns nothing if the node
    /// no longer has it there.
    std::optional<TransactionIndex> fetch_payment(sim::ParticipantId who, const std::string& id);

    /// Ends a node: in good order if it `leaves`, otherwise by SIGKILL. Its links must be ended
    /// too.
    [[nodiscard]] Result<void> stop_node(sim::ParticipantId who, bool leaves);
    /// Starts a node that was stopped, and waits until it answers. It has no links yet.
    [[nodiscard]] Result<void> restart_node(sim::ParticipantId who);
    /// Switches the miners of all nodes, also of those that start later.
    [[nodiscard]] Result<void> switch_mining(bool on);
    /// Lets the lower end of a link dial the other one, or hang up and stay away. It does not wait.
    [[nodiscard]] Result<void> set_link(sim::Edge link, bool is_wanted);

    /// Sets the function that is called with each event of a node, after `world` has taken it in.
    /// It may be null.
    void watch(std::function<void(sim::ParticipantId, const ReportedEvent&)> watcher) {
        watcher_ = std::move(watcher);
    }
    /// For what others want done on the thread of this object, while it waits for something.
    [[nodiscard]] boost::asio::any_io_executor executor() { return loop_.get_executor(); }

    /// Processes the nodes' events until `is_so` returns true. Fails if a node fails, the user
    /// stops the fleet, or `wait_max` is exceeded. `what` names the condition in errors.
    [[nodiscard]] Result<void> wait_until(const std::function<bool()>& is_so, std::string_view what,
                                          std::optional<Duration> wait_max);
    [[nodiscard]] Result<void> pause(Duration length);

    /// Time since the nodes started.
    [[nodiscard]] Duration elapsed() const;

    /// Asks all nodes to end and waits for that. Nodes that take longer than ten seconds are
    /// killed.
    void stop();

private:
    Fleet(const sim::Scenario& scenario, Preparation preparation, FleetOptions options);

    [[nodiscard]] Result<void> launch(sim::ParticipantId who);
    [[nodiscard]] Result<void> await(sim::ParticipantId who);
    [[nodiscard]] Result<void> switch_miner(sim::ParticipantId who, bool on);
    [[nodiscard]] Result<void> listen(sim::ParticipantId who);
    [[nodiscard]] Result<void> connect(const sim::Graph& graph);
    [[nodiscard]] Result<void> wait_for_links(const sim::Graph& graph);
    void on_event(sim::ParticipantId who, std::string_view event);
    [[nodiscard]] Result<Block> fetch(sim::ParticipantId who, const BlockHash& hash);
    [[nodiscard]] std::optional<Error> first_failure();

    boost::asio::io_context loop_{1};
    boost::asio::signal_set signals_{loop_};
    FleetOptions options_;
    Preparation preparation_;
    Time started_at_;
    ObservedFleet world_;
    // By participant
    std::vector<std::optional<NodeProcess>> nodes_;
    std::vector<std::string> addresses_;  ///< at which peers dial it
    std::vector<std::unique_ptr<rpc::EventClient>> streams_;
    std::function<void(sim::ParticipantId, const ReportedEvent&)> watcher_;
    std::optional<Error> failure_;
    bool is_ending_ = false;
    bool is_mining_ = false;
};

}  // namespace bezant::fleet
