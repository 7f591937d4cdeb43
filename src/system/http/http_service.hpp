// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/string_body.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/participant/addresses/network_address.hpp"
#include "system/http/connections.hpp"

namespace bezant::system {

/// The parts of a request's head that services need. The views are valid for one call.
struct RequestHead {
    /// "GET", "POST", … A HEAD request is shown as GET: the server sends its answer without a body.
    std::string_view method;
    std::string_view target;  ///< "/rest/chaininfo.json"
    std::optional<std::string_view> host{};
    std::optional<std::string_view> origin{};
    std::optional<std::string_view> authorization{};
    bool is_http_1_0 = false;  ///< such a request needs no `Host` header (RFC 9112, section 3.2)
    std::optional<std::string_view> if_none_match{};
    bool takes_gzip = false;  ///< if not, the server unpacks an answer that is packed
    Host client{};  ///< from where the connection comes; set only for `refuse` and `answer`
    /// The last entry of `X-Forwarded-For`: whom a proxy serves. Any client can write it, too.
    std::optional<Host> forwarded_for{};
};

struct HttpResponse {
    unsigned status = 200;
    std::string_view content_type = "text/plain; charset=utf-8";
    std::string body{};
    std::string_view allow{};  ///< the methods that are allowed, if another one was used
    bool asks_for_authorization = false;
    std::vector<std::pair<std::string_view, std::string>> more_headers{};
    /// For a body in gzip: the same in Brotli, if there is one. It must never be freed.
    std::string_view brotli{};
    /// Called once the answer has been sent, or could not be. May be empty.
    std::function<void()> afterwards{};
};

using UpgradeRequest = boost::beast::http::request<boost::beast::http::string_body>;

/// What a server serves: decides what each request is answered. A server calls it on the thread of
/// its event loop.
class HttpService {
public:
    HttpService() = default;
    HttpService(const HttpService&) = delete;
    HttpService& operator=(const HttpService&) = delete;
    virtual ~HttpService() = default;

    /// The refusal of a request, if its head is enough to refuse it. Nothing if the body should be
    /// read.
    [[nodiscard]] virtual std::optional<HttpResponse> refuse(const RequestHead& head) const = 0;

    /// Whether the client has shown its credentials. Others lose their connections first when
    /// there are too many.
    [[nodiscard]] virtual bool is_authorized(const RequestHead& /*head*/) const { return false; }

    /// Whether the request has credentials that could be guessed (system/http/guess_limit.hpp).
    [[nodiscard]] virtual bool may_be_guess(const RequestHead& /*head*/) const { return false; }

    /// Answers a request that `refuse` has let pass. The service, `head` and `body` must exist
    /// until the answer is there.
    [[nodiscard]] virtual boost::asio::awaitable<HttpResponse> answer(const RequestHead& head,
                                                                      std::string_view body) = 0;

    /// The connection has ended while `answer` waits with this head.
    virtual void hung_up(const RequestHead& /*head*/) {}
    /// Whether a client may send its next request while `answer` waits. That hides a hang-up, so
    /// otherwise it counts as one.
    [[nodiscard]] virtual bool allows_pipelining() const { return true; }

    /// Whether this request, which `refuse` has let pass, makes the connection a WebSocket.
    [[nodiscard]] virtual bool is_upgrade(const UpgradeRequest& /*request*/) const { return false; }

    /// Continues the connection as a WebSocket, until it ends. `connections` has the open
    /// connections, so that the server can close them.
    [[nodiscard]] virtual boost::asio::awaitable<void> upgrade(
        boost::beast::tcp_stream /*stream*/, UpgradeRequest /*request*/,
        std::shared_ptr<Connections> /*connections*/) {
        co_return;
    }

    /// Ends all answers that wait. Nothing is asked after this.
    virtual void close() {}
};

}  // namespace bezant::system
