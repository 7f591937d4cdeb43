// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/io_context.hpp>
#include <memory>
#include <string>

#include "core/base/result.hpp"
#include "node/rpc/http/http_service.hpp"
#include "node/rpc/limits.hpp"
#include "node/running_node.hpp"
#include "system/http/http_server.hpp"

namespace bezant::rpc {

struct HttpServerOptions : system::HttpServerOptions {
    HttpServerOptions() { body_bytes_max = rpc::body_bytes_max; }

    EventLimits events;
    /// The workers of the Stratum server; null if there is none. They must outlive the server.
    const stratum::WorkerBook* workers = nullptr;
    /// The server of light wallets; null if there is none. It must outlive this server.
    const ServedWallets* wallets = nullptr;
};

/// Starts to answer HTTP requests to a node, on the event loop of the node's thread. The node must
/// outlive the server, and the loop must outlive both. An error is a sentence that names the
/// address.
[[nodiscard]] Result<std::unique_ptr<system::HttpServer>> serve_node(
    boost::asio::io_context& loop, node::RunningNode& node, const AccessRules& access,
    const HttpServerOptions& options);

}  // namespace bezant::rpc
