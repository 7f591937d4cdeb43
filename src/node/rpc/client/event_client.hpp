// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "node/rpc/client/http_client.hpp"

namespace bezant::rpc {

/// A connection on which a node reports its events. It is open as long as this object exists.
class EventClient {
public:
    struct Hooks {
        /// Called with each event, as JSON (docs/api.md, "Events").
        std::function<void(std::string_view event)> told;
        /// Called once when the connection has ended. `why` is a sentence that names the node.
        std::function<void(const std::string& why)> ended;
    };

    /// Connects, and blocks until the node has accepted. All events after that are reported by
    /// hooks, which are called from the executor's loop. That loop must run on one thread. An error
    /// is a sentence that names the node.
    [[nodiscard]] static Result<std::unique_ptr<EventClient>> connect(
        const boost::asio::any_io_executor& executor, const CallTarget& target, Hooks hooks);
    EventClient(const EventClient&) = delete;
    EventClient& operator=(const EventClient&) = delete;
    /// Closes the connection. No hook is called after this.
    ~EventClient();

private:
    struct State;
    explicit EventClient(std::shared_ptr<State> state);

    std::shared_ptr<State> state_;
};

}  // namespace bezant::rpc
