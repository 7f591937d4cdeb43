// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "net/log.hpp"
#include "net/running_node.hpp"

namespace bezant::apps {

/// Tells a node's owner about money that goes to `miner.key`, which no wallet has and no backup of
/// a wallet covers. It warns once in a run, as soon as that key gets a coin.
class MinerKeyWarning final : public net::NodeListener {
public:
    /// Both arguments must outlive this object.
    MinerKeyWarning(net::RunningNode& node, const net::Log& log);
    ~MinerKeyWarning() override { node_.remove_listener(*this); }

    /// Warns that the node is about to mine for that key.
    void warn_of_missing_payout() const;

    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const net::PeerReport& /*peer*/) override {}
    void peer_gone(const net::PeerReport& /*peer*/) override {}

private:
    void warn_of_coins();

    net::RunningNode& node_;
    const Participant& participant_;
    const net::Log& log_;
    bool has_warned_ = false;
};

}  // namespace bezant::apps
