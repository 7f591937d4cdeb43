// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <memory>

#include "core/base/time.hpp"
#include "node/rpc/http/event_feed.hpp"
#include "system/http/http_service.hpp"

namespace bezant::rpc {

/// What a WebSocket for events needs from the server.
struct EventSource {
    std::shared_ptr<EventFeed> feed;
    /// Has the connection while it is open, so that the server can close it.
    std::shared_ptr<system::Connections> connections;
    /// A subscriber is too slow if more events than this wait for it ...
    std::size_t events_waiting_max;
    /// ... for longer than this.
    Duration events_behind_max;
};

/// Upgrades the connection to a WebSocket and sends each event as a text message, until either side
/// closes it. A subscriber that lets many events wait for long, and does not read those that were
/// sent, is disconnected with close code 1013. When the server ends, the close code is 1001.
boost::asio::awaitable<void> serve_events(boost::beast::tcp_stream stream,
                                          system::UpgradeRequest request, EventSource source);

}  // namespace bezant::rpc
