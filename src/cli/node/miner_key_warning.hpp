// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "node/log.hpp"
#include "node/running_node.hpp"

namespace bezant::cli {

/// Tells a node's owner about money that goes to `miner.key`, which no wallet has and no backup of
/// a wallet covers. It warns once in a run, as soon as that key gets a coin.
class MinerKeyWarning final : public node::NodeListener {
public:
    /// Both arguments must outlive this object.
    MinerKeyWarning(node::RunningNode& node, const node::Log& log);
    ~MinerKeyWarning() override { node_.remove_listener(*this); }

    /// Warns that the node is about to mine for that key.
    void warn_of_missing_payout() const;

    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const node::PeerReport& /*peer*/) override {}
    void peer_gone(const node::PeerReport& /*peer*/) override {}

private:
    void warn_of_coins();

    node::RunningNode& node_;
    const Participant& participant_;
    const node::Log& log_;
    bool has_warned_ = false;
};

}  // namespace bezant::cli
