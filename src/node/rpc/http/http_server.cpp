// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/http/http_server.hpp"

#include "core/base/check.hpp"

namespace bezant::rpc {

Result<std::unique_ptr<system::HttpServer>> serve_node(boost::asio::io_context& loop,
                                                       node::RunningNode& node,
                                                       const AccessRules& access,
                                                       const HttpServerOptions& options) {
    CHECK(!access.cookie.empty(), "a server has a cookie");
    return system::HttpServer::start(loop,
                                     std::make_unique<HttpService>(node, access, options.workers,
                                                                   options.events, options.wallets),
                                     options);
}

}  // namespace bezant::rpc
