// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/client/http_client.hpp"

#include <fmt/format.h>

#include <boost/asio/io_context.hpp>
#include <optional>
#include <utility>

#include "node/rpc/client/http_connection.hpp"
#include "system/http/access.hpp"
#include "system/http/endpoint.hpp"

namespace bezant::rpc {

namespace {

/// Large enough for a whole block in JSON.
constexpr std::size_t received_bytes_max = std::size_t{1} << 30U;

/// The system reads further forms of an address than a PeerName does, such as "::1" and "127.1".
std::optional<node::PeerName> name_of(const CallTarget& target, boost::asio::io_context& loop) {
    if (auto name = node::PeerName::from_text(host_and_port(target))) return name;
    boost::system::error_code failure;
    const auto found = boost::asio::ip::tcp::resolver{loop}.resolve(
        target.host, std::to_string(target.port), failure);
    if (failure || found.empty()) return std::nullopt;
    return system::address_of(found.begin()->endpoint());
}

}  // namespace

std::string host_and_port(const CallTarget& target) {
    return fmt::format("{}:{}", target.host, target.port);
}

struct HttpClient::State {
    State(CallTarget called, Duration wait)
        : target(std::move(called)),
          wait_max(wait),
          connection(loop, {.host = name_of(target, loop), .reply_bytes_max = received_bytes_max}) {
    }

    /// Runs the loop until the step has ended. One that takes too long closes the connection.
    template <class Value>
    Result<Value, std::string> run(HttpConnection::Step<Value> step) {
        std::optional<Result<Value, std::string>> outcome;
        boost::asio::co_spawn(loop, std::move(step),
                              [&](const std::exception_ptr& bug, Result<Value, std::string> ended) {
                                  if (bug) std::rethrow_exception(bug);
                                  outcome = std::move(ended);
                              });
        loop.restart();
        loop.run_for(node::real(wait_max));
        loop.poll();  // a node is not late if its bytes wait here
        if (outcome) return *std::move(outcome);
        connection.cancel();
        loop.run();
        return unexpected{std::string{"it takes too long"}};
    }

    CallTarget target;
    Duration wait_max;
    boost::asio::io_context loop;
    HttpConnection connection;
};

Result<HttpClient> HttpClient::connect(const CallTarget& target, Duration wait_max) {
    auto state = std::make_unique<State>(target, wait_max);
    const auto connected = state->run(state->connection.connect());
    if (connected) return HttpClient{std::move(state)};
    return unexpected{environment_error(
        fmt::format("cannot reach a node at {}: {}", host_and_port(target), connected.error()))};
}

Result<HttpClient> HttpClient::reconnected() const {
    return connect(state_->target, state_->wait_max);
}

Result<CallReply> HttpClient::post(std::string_view body) {
    const std::string name = host_and_port(state_->target);
    const std::string request =
        post_request(name, "/",
                     fmt::format("Authorization: {}\r\nContent-Type: application/json\r\n",
                                 system::basic_authorization(state_->target.cookie)),
                     body);
    auto reply = state_->run(state_->connection.ask(request));
    if (reply) return *std::move(reply);
    return unexpected{
        environment_error(fmt::format("the node at {} does not answer: {}", name, reply.error()))};
}

HttpClient::HttpClient(std::unique_ptr<State> state) : state_(std::move(state)) {}
HttpClient::HttpClient(HttpClient&&) noexcept = default;
HttpClient& HttpClient::operator=(HttpClient&&) noexcept = default;
HttpClient::~HttpClient() = default;

}  // namespace bezant::rpc
