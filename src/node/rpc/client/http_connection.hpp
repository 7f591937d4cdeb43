// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl.hpp>
#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "core/base/result.hpp"
#include "node/peers/peer_name.hpp"
#include "node/rpc/client/http_client.hpp"
#include "node/spawn.hpp"

namespace bezant::rpc {

/// A connection to one HTTP or HTTPS server, for one request at a time. It has no time limit, and
/// never sends a request again. An error is a few words on what failed, such as "its name is not
/// known".
class HttpConnection {
public:
    template <class Value>
    using Step = node::Task<Result<Value, std::string>>;

    struct Options {
        std::optional<node::PeerName> host;        ///< nothing for an invalid one
        boost::asio::ssl::context* tls = nullptr;  ///< null for plain HTTP
        std::size_t reply_bytes_max = 0;
        bool needs_status_200 = false;  ///< another status is an error, and its body is not read
    };

    /// The loop and the context of TLS must outlive the connection.
    HttpConnection(boost::asio::io_context& loop, Options options)
        : socket_(loop), options_(std::move(options)) {}

    /// Connects, or connects again. A certificate must be for the host.
    [[nodiscard]] Step<void> connect();
    /// Sends a whole request, which must live until the reply has come.
    [[nodiscard]] Step<CallReply> ask(std::string_view request);
    /// Lets the present step fail, and each later one.
    void cancel();

    /// Whether the last reply has left the connection ready for another request.
    [[nodiscard]] bool is_kept() const { return is_kept_; }
    /// When the last byte came.
    [[nodiscard]] std::chrono::steady_clock::time_point heard() const { return heard_; }

private:
    using Transfer = node::Task<std::tuple<boost::system::error_code, std::size_t>>;

    [[nodiscard]] bool expect_host();
    [[nodiscard]] Step<void> shake_hands();
    [[nodiscard]] Transfer send(std::string_view bytes);
    [[nodiscard]] Transfer receive(boost::asio::mutable_buffer space);

    boost::asio::ip::tcp::socket socket_;
    std::optional<boost::asio::ssl::stream<boost::asio::ip::tcp::socket&>> tls_;
    Options options_;
    bool is_kept_ = false;
    bool is_cancelled_ = false;
    std::chrono::steady_clock::time_point heard_;
};

/// Returns a POST request. Each line of `headers` ends with "\r\n".
[[nodiscard]] std::string post_request(std::string_view authority, std::string_view path,
                                       std::string_view headers, std::string_view body);

}  // namespace bezant::rpc
