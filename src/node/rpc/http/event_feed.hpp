// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/text/json.hpp"
#include "node/running_node.hpp"

namespace bezant::rpc {

/// Reports the events of a node as JSON to its subscribers: blocks that join or leave the best
/// chain, are mined, stale or refused; accepted payments and attempted double spends; peers that
/// connect or disconnect; changes of the wallet's payments.
class EventFeed final : public node::NodeListener {
public:
    using Text = std::shared_ptr<const std::string>;

    /// Receives events. A subscriber must be removed before it is destroyed.
    class Subscriber {
    public:
        Subscriber() = default;
        Subscriber(const Subscriber&) = delete;
        Subscriber& operator=(const Subscriber&) = delete;
        virtual ~Subscriber() = default;

        /// Queues the text of an event. It is called from inside the node, so it must do nothing
        /// else. Returns false to unsubscribe.
        virtual bool push(const Text& event) = 0;
    };

    /// The node must outlive the feed, unless `detach` is called before the node is destroyed.
    explicit EventFeed(node::RunningNode& node);
    EventFeed(const EventFeed&) = delete;
    EventFeed& operator=(const EventFeed&) = delete;
    ~EventFeed() override;

    void add(Subscriber& subscriber) { subscribers_.push_back(&subscriber); }
    void remove(Subscriber& subscriber) { std::erase(subscribers_, &subscriber); }
    /// Stops listening to the node.
    void detach();

    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const node::PeerReport& peer) override;
    void peer_gone(const node::PeerReport& peer) override;
    void wallet_noticed(const node::WalletNotice& notice) override;

private:
    void publish(std::string_view event, Time now, json::object what);

    node::RunningNode* node_;
    std::vector<Subscriber*> subscribers_;  ///< oldest first
};

}  // namespace bezant::rpc
