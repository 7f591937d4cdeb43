// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <string>

#include "node/log.hpp"
#include "node/running_node.hpp"

namespace bezant::cli {

/// Watches a node until its chain has the epoch that its invitation names, and warns while it
/// stands still without it. If a forced handover leads there, a new node accepts the epoch, as a
/// new wallet does. Any other node is left to its operator, because to accept may undo blocks.
class InvitedEpoch {
public:
    /// Does nothing if the name is empty or the network mined. It must be made before the loop
    /// runs. Node and log must outlive this object.
    InvitedEpoch(boost::asio::io_context& loop, node::RunningNode& node, std::string name,
                 const node::Log& log);

private:
    void look();
    void accept_if_forced();
    void warn_if_stuck();

    boost::asio::steady_timer timer_;
    node::RunningNode& node_;
    std::string name_;
    spdlog::logger& log_;
    bool may_accept_ = false;
    Height height_;  ///< at the last look
    std::chrono::steady_clock::time_point warn_at_;
};

}  // namespace bezant::cli
