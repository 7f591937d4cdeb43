// SPDX-License-Identifier: Apache-2.0
#include "node/serving/wallet_server.hpp"

#include "core/base/check.hpp"
#include "core/light/link.hpp"
#include "node/serving/wallet_service.hpp"

namespace bezant::serving {

Result<std::unique_ptr<WalletServer>> WalletServer::start(boost::asio::io_context& loop,
                                                          node::RunningNode& node,
                                                          const WalletServerOptions& options) {
    CHECK(node.index() != nullptr, "a node that serves wallets keeps an index");
    auto service = std::make_unique<WalletService>(loop.get_executor(), node, options.files);
    std::unique_ptr<WalletServer> server{new WalletServer};
    server->urls_ = options.urls;
    server->service_ = service.get();
    auto http = system::HttpServer::start(loop, std::move(service),
                                          {.addresses = {options.address},
                                           .allow_remote = true,
                                           .connections_max = options.connections_max,
                                           .body_bytes_max = light::request_bytes_max,
                                           .held_bytes_max = held_bytes_max,
                                           .head_wait_max = sending_time_max,
                                           .body_wait_max = sending_time_max,
                                           .reports_hang_ups = true});
    if (!http) return unexpected{http.error()};
    server->server_ = *std::move(http);
    return server;
}

WalletServer::Counts WalletServer::counts() const {
    Counts counts = service_->counts();
    counts.connections = server_->connections();
    return counts;
}

std::vector<std::string> WalletServer::invitations() const {
    std::vector<std::string> links = urls_(address());
    for (std::string& link : links) link = to_text(service_->answers().invitation(link));
    return links;
}

void WalletServer::set_joining_reply(std::string reply) {
    service_->site().joining_reply = std::move(reply);
}

void WalletServer::set_former_url(std::string url) { service_->site().former_url = std::move(url); }

}  // namespace bezant::serving
