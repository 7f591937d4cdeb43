// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/participant/addresses/network_address.hpp"
#include "system/http/http_service.hpp"

namespace bezant::system {

struct HttpServerOptions {
    /// The addresses to listen on. Port 0 means any free port.
    std::vector<NetworkAddress> addresses;
    /// Whether other machines may connect. If not, only loopback addresses are accepted. Nothing is
    /// encrypted.
    bool allow_remote = false;

    /// Maximum number of connections. A new one beyond it replaces the one that is not authorized
    /// and whose last request is oldest. If there is none, the new one gets status 503 and is
    /// closed.
    std::size_t connections_max = 64;
    /// Maximum size of a request's target and headers together; beyond it, the answer is 431.
    std::size_t head_bytes_max = 16'384;
    /// Maximum size of a request's body; beyond it, the answer is 413.
    std::size_t body_bytes_max = 1'048'576;
    /// Maximum size of all bodies that are being received, answered or sent. Beyond it, those
    /// connections are closed that hold more than an equal share, in the same order.
    std::size_t held_bytes_max = SIZE_MAX;
    /// Maximum time from the start of a connection, or from the last answer on it, until the head
    /// of the next request has arrived.
    Duration head_wait_max = seconds(30);
    /// Maximum time from a request's head until its whole body has arrived.
    Duration body_wait_max = seconds(60);
    /// Maximum time to send an answer.
    Duration answer_wait_max = seconds(60);
    /// Is told of a wrong password, at most once a minute, with the number of all so far.
    std::function<void(const Host&, std::uint64_t)> guessed{};
};

/// Answers HTTP requests on an event loop.
class HttpServer {
public:
    /// Starts to listen. Requests are answered while the loop runs, which must outlive the server.
    /// An error is a sentence that names the address.
    [[nodiscard]] static Result<std::unique_ptr<HttpServer>> start(
        boost::asio::io_context& loop, std::unique_ptr<HttpService> service,
        const HttpServerOptions& options);
    HttpServer(const HttpServer&) = delete;
    HttpServer& operator=(const HttpServer&) = delete;
    /// Stops the server: the service is asked nothing after this. Coroutines that still wait end
    /// when the loop runs, or when it is destroyed.
    ~HttpServer();

    /// The addresses that the server listens on, with their actual ports.
    [[nodiscard]] std::vector<NetworkAddress> addresses() const;
    /// The number of open connections.
    [[nodiscard]] std::size_t connections() const;

private:
    struct State;
    explicit HttpServer(std::shared_ptr<State> state);

    std::shared_ptr<State> state_;
};

}  // namespace bezant::system
