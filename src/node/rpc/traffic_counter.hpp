// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "node/rpc/statistics.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

/// Adds up the bytes that were exchanged with peers that disconnect. The node knows only those of
/// the connected ones.
class TrafficCounter final : public node::NodeListener {
public:
    /// `statistics` must outlive the counter. So must the node, unless `detach` is called before
    /// the node is destroyed.
    TrafficCounter(node::RunningNode& node, Statistics& statistics)
        : node_(&node), statistics_(statistics) {
        node.add_listener(*this);
    }
    TrafficCounter(const TrafficCounter&) = delete;
    TrafficCounter& operator=(const TrafficCounter&) = delete;
    ~TrafficCounter() override { detach(); }

    /// Stops listening to the node.
    void detach() {
        if (node_ != nullptr) node_->remove_listener(*this);
        node_ = nullptr;
    }

    void noticed(const Notice& /*notice*/, Time /*now*/) override {}
    void peer_connected(const node::PeerReport& /*peer*/) override {}
    void peer_gone(const node::PeerReport& peer) override {
        statistics_.gone_peers.sent += peer.bytes_sent;
        statistics_.gone_peers.received += peer.bytes_received;
    }

private:
    node::RunningNode* node_;
    Statistics& statistics_;
};

}  // namespace bezant::rpc
