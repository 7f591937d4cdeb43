// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace bezant::rpc {

/// The address at which a node answers calls, and the cookie that proves that we may call it.
struct CallTarget {
    std::string host;  ///< an IP address or a name
    std::uint16_t port = 0;
    std::string cookie;  ///< USER:PASSWORD, the content of the cookie file
};

/// The host and port as text, such as "127.0.0.1:7332".
[[nodiscard]] std::string host_and_port(const CallTarget& target);

struct CallReply {
    unsigned status = 0;  ///< the HTTP status code
    std::string body;
    std::string warning{};  ///< why the answer is not all that was asked for; usually empty
};

/// A connection to a node, for any number of calls. It has its own event loop: each call blocks
/// until the answer is there. A call may move money, so none is ever sent again.
class HttpClient {
public:
    /// Connects. No operation waits for longer than `wait_max`. An error is a sentence that names
    /// the node.
    [[nodiscard]] static Result<HttpClient> connect(const CallTarget& target, Duration wait_max);
    HttpClient(HttpClient&&) noexcept;
    HttpClient& operator=(HttpClient&&) noexcept;
    ~HttpClient();

    /// Opens another connection with the same cookie, which only the same run of the node accepts.
    [[nodiscard]] Result<HttpClient> reconnected() const;

    /// Sends a request with this body and returns the answer. An error is a sentence that names the
    /// node.
    [[nodiscard]] Result<CallReply> post(std::string_view body);

private:
    struct State;
    explicit HttpClient(std::unique_ptr<State> state);

    std::unique_ptr<State> state_;
};

}  // namespace bezant::rpc
