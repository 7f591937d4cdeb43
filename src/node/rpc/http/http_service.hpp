// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/awaitable.hpp>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <map>

#include "node/rpc/dispatcher.hpp"
#include "node/rpc/http/event_feed.hpp"
#include "node/rpc/http/rpc_user.hpp"
#include "node/rpc/limits.hpp"
#include "node/rpc/statistics.hpp"
#include "node/running_node.hpp"
#include "system/http/http_service.hpp"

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

using system::HttpResponse;
using system::RequestHead;

/// The path of the WebSocket for events.
inline constexpr std::string_view events_path = "/events";

/// Rules about who may call.
struct AccessRules {
    std::string cookie;                ///< USER:PASSWORD, the content of the cookie file
    std::vector<std::string> hosts{};  ///< host names of this machine besides localhost
    std::vector<RpcUser> users{};      ///< who may call with a password instead of the cookie
};

/// How subscribers to events are treated that do not read them.
struct EventLimits {
    /// A subscriber is disconnected if more events than this wait for it ...
    std::size_t waiting_max = events_waiting_max;
    /// ... for longer than this.
    Duration behind_max = events_behind_max;
};

/// Decides what each HTTP request to a node is answered.
class HttpService final : public system::HttpService {
public:
    /// `workers` and `wallets` must outlive the service. So must the node, unless `close` is called
    /// before the node is destroyed.
    HttpService(node::RunningNode& node, const AccessRules& access,
                const stratum::WorkerBook* workers = nullptr, const EventLimits& events = {},
                const ServedWallets* wallets = nullptr);

    [[nodiscard]] std::optional<HttpResponse> refuse(const RequestHead& head) const override;

    /// Whether the request has the right cookie, or the name and password of a user.
    [[nodiscard]] bool is_authorized(const RequestHead& head) const override;
    /// Nobody can guess the cookie, so its holders never wait.
    [[nodiscard]] bool may_be_guess(const RequestHead& head) const override;

    [[nodiscard]] boost::asio::awaitable<HttpResponse> answer(const RequestHead& head,
                                                              std::string_view body) override;

    void hung_up(const RequestHead& head) override;

    /// Whether the request is for a WebSocket with events.
    [[nodiscard]] bool is_upgrade(const system::UpgradeRequest& request) const override;
    [[nodiscard]] boost::asio::awaitable<void> upgrade(
        boost::beast::tcp_stream stream, system::UpgradeRequest request,
        std::shared_ptr<system::Connections> connections) override;

    void close() override;

private:
    [[nodiscard]] std::optional<HttpResponse> refuse_page(const RequestHead& head) const;
    [[nodiscard]] boost::asio::awaitable<HttpResponse> answer_call(std::string_view body,
                                                                   Caller& caller);
    [[nodiscard]] boost::asio::awaitable<HttpResponse> answer_long_poll(std::string_view body,
                                                                        Caller& caller);
    [[nodiscard]] HttpResponse read(std::string_view target) const;

    node::RunningNode& node_;
    std::vector<std::string> hosts_;
    std::string authorization_;
    std::vector<RpcUser> users_;
    const stratum::WorkerBook* workers_;
    const ServedWallets* wallets_;
    EventLimits event_limits_;
    Statistics statistics_;
    Dispatcher dispatcher_;
    std::map<const RequestHead*, Caller> callers_;  ///< of the requests that are being answered
    std::shared_ptr<EventFeed> feed_;
    TrafficCounter traffic_;
};

}  // namespace bezant::rpc
