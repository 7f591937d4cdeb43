// SPDX-License-Identifier: Apache-2.0
#include "rpc/http_server.hpp"

#include "base/check.hpp"

namespace bezant::rpc {

Result<std::unique_ptr<server::HttpServer>> serve_node(
    boost::asio::io_context& loop, net::RunningNode& node, const AccessRules& access,
    const HttpServerOptions& options) {
    CHECK(!access.cookie.empty(), "a server has a cookie");
    return server::HttpServer::start(
        loop, std::make_unique<HttpService>(node, access, options.workers, options.events),
        options);
}

}  // namespace bezant::rpc
