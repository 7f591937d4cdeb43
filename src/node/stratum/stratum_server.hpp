// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "node/running_node.hpp"
#include "node/stratum/limits.hpp"
#include "node/stratum/share_difficulty.hpp"
#include "node/stratum/worker_book.hpp"

namespace bezant::stratum {

struct StratumServerOptions {
    /// The addresses to listen on. Port 0 means any free port.
    std::vector<NetworkAddress> addresses{};
    /// Whether other machines may connect. If not, only loopback addresses are accepted. Nothing is
    /// encrypted.
    bool allow_remote = false;
    /// The share difficulty of all programs; nothing: each program gets its own, from its hash
    /// rate.
    std::optional<ShareDifficulty> difficulty{};

    std::size_t clients_max = stratum::clients_max;
    Duration job_interval = work_age_max;
    Duration setup_time_max = stratum::setup_time_max;
    Duration idle_time_max = stratum::idle_time_max;
};

/// Gives work to mining programs over Stratum v1, on the event loop of the node's thread. Programs
/// get a new job as soon as the tip changes, and every `job_interval` one with new payments.
class StratumServer {
public:
    /// Starts to listen. Programs are served while the loop runs. The node must outlive the server,
    /// and the loop must outlive both. An error is a sentence that names the address.
    [[nodiscard]] static Result<std::unique_ptr<StratumServer>> start(
        boost::asio::io_context& loop, node::RunningNode& node,
        const StratumServerOptions& options);
    StratumServer(const StratumServer&) = delete;
    StratumServer& operator=(const StratumServer&) = delete;
    /// Stops the server: it does not use the node after this. Coroutines that still wait end when
    /// the loop runs, or when it is destroyed.
    ~StratumServer();

    /// The addresses that the server listens on, with their actual ports.
    [[nodiscard]] std::vector<NetworkAddress> addresses() const;
    /// The workers and their shares. Valid as long as the server exists.
    [[nodiscard]] const WorkerBook& workers() const;

private:
    struct State;
    explicit StratumServer(std::shared_ptr<State> state);

    std::shared_ptr<State> state_;
};

}  // namespace bezant::stratum
