// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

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

class HttpTransfer;

/// Calls a node, on one thread. Each call blocks until the answer is there. The connection is kept,
/// and opened again after a pause. A call may move money, so none is ever sent again. A node that
/// has restarted meanwhile may have another wallet, and refuses the cookie.
class HttpClient {
public:
    /// Connects. No operation waits for longer than `wait_max`. An error is a sentence that names
    /// the node.
    [[nodiscard]] static Result<HttpClient> connect(const CallTarget& target, Duration wait_max);

    /// Sends a request with this body and returns the answer. An error is a sentence that names the
    /// node.
    [[nodiscard]] Result<CallReply> post(std::string_view body);

private:
    HttpClient(std::string name, std::shared_ptr<HttpTransfer> transfer)
        : name_(std::move(name)), transfer_(std::move(transfer)) {}

    std::string name_;
    std::shared_ptr<HttpTransfer> transfer_;
};

}  // namespace bezant::rpc
