// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/io_context.hpp>
#include <memory>
#include <string>

#include "base/result.hpp"
#include "net/running_node.hpp"
#include "rpc/http_service.hpp"
#include "rpc/limits.hpp"
#include "server/http_server.hpp"

namespace bezant::rpc {

struct HttpServerOptions : server::HttpServerOptions {
    HttpServerOptions() { body_bytes_max = rpc::body_bytes_max; }

    EventLimits events;
    /// The workers of the Stratum server; null if there is none. They must outlive the server.
    const mining::WorkerBook* workers = nullptr;
};

/// Starts to answer HTTP requests to a node, on the event loop of the node's thread. The node must
/// outlive the server, and the loop must outlive both. An error is a sentence that names the
/// address.
[[nodiscard]] Result<std::unique_ptr<server::HttpServer>> serve_node(
    boost::asio::io_context& loop, net::RunningNode& node, const AccessRules& access,
    const HttpServerOptions& options);

}  // namespace bezant::rpc
