// SPDX-License-Identifier: Apache-2.0
#include "node/serving/wallet_server.hpp"

#include <algorithm>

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
    server->page_ = options.page;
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
    const std::vector<std::string> own = urls();
    std::vector<std::string> others = other_servers();
    std::vector<std::string> links;
    const auto add = [&](const std::string& server) {
        links.push_back(
            to_text(light::with_servers(service_->answers().invitation(server), others)));
    };
    if (!page_.empty() && std::ranges::count(own, page_) == 0) {
        others.insert(others.begin(), own.front());
        add(page_);
        others.front() = page_;
    }
    std::ranges::for_each(own, add);
    return links;
}

void WalletServer::set_joining_reply(std::string reply) {
    service_->site().joining_reply = std::move(reply);
}

std::vector<std::string> WalletServer::other_servers() const {
    std::vector<std::string> others = service_->answers().servers_of_signers();
    if (others.empty()) return others;
    for (const std::string& own : urls()) std::erase(others, own);
    return others;
}

void WalletServer::set_former_url(std::string url) { service_->site().former_url = std::move(url); }

}  // namespace bezant::serving
