// SPDX-License-Identifier: Apache-2.0
#include "node/serving/wallet_server.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "node/serving/wallet_service.hpp"
#include "wallet/light/link.hpp"

namespace bezant::serving {

Result<std::unique_ptr<WalletServer>> WalletServer::start(boost::asio::io_context& loop,
                                                          node::RunningNode& node,
                                                          const WalletServerOptions& options) {
    CHECK(node.index() != nullptr, "a node that serves wallets keeps an index");
    auto service = std::make_unique<WalletService>(loop.get_executor(), node, options.files);
    std::unique_ptr<WalletServer> server{new WalletServer};
    server->urls_ = options.urls;
    server->page_ = options.page;
    server->has_desk_ = node.archive().parameters().currency && !options.files.empty();
    server->service_ = service.get();
    service->site().invitation = [own = server.get()] { return own->invitations().front(); };
    service->admit_only(options.clients);
    auto http = system::HttpServer::start(loop, std::move(service),
                                          {.addresses = {options.address},
                                           .allow_remote = true,
                                           .connections_max = options.connections_max,
                                           .body_bytes_max = light::request_bytes_max,
                                           .held_bytes_max = held_bytes_max,
                                           .head_wait_max = sending_time_max,
                                           .body_wait_max = sending_time_max});
    if (!http) return unexpected{http.error()};
    server->server_ = *std::move(http);
    return server;
}

WalletServer::Counts WalletServer::counts() const {
    Counts counts = service_->counts();
    counts.connections = server_->connections();
    return counts;
}

// A link names an own URL that its page cannot ask only if members may keep their wallets there.
// The page then offers to open the link at that URL.
std::vector<std::string> WalletServer::invitations() const {
    const std::vector<std::string> own = urls();
    const std::vector<std::string> others = service_->answers().answering_servers();
    const auto plain = std::ranges::find_if_not(own, has_tls);
    std::vector<std::string> links;
    const auto add = [&](const std::string& page, std::vector<std::string> further) {
        further.insert(further.end(), others.begin(), others.end());
        std::erase_if(further, [&](const std::string& url) { return !may_ask_from(page, url); });
        if (links.empty() && plain != own.end() && is_plain_used() && !may_ask_from(page, *plain))
            further.insert(further.begin(), *plain);
        links.push_back(
            to_text(light::with_servers(service_->answers().invitation(page), further)));
    };
    const bool has_other_page = !page_.empty() && std::ranges::count(own, page_) == 0;
    if (has_other_page) add(page_, {own.front()});
    for (const std::string& url : own)
        add(url, has_other_page ? std::vector{page_} : std::vector<std::string>{});
    return links;
}

std::string WalletServer::desk_link() const {
    if (!has_desk_) return {};
    light::Link link = service_->answers().invitation(urls().front());
    if (!has_tls(link.server)) {
        const NetworkAddress own = address();
        if (!is_loopback(own.host) && own.host != Host{} && own.host != ipv4_host(0, 0, 0, 0))
            return {};
        link.server = "http://" + to_text(is_loopback(own.host)
                                              ? own
                                              : NetworkAddress{ipv4_host(127, 0, 0, 1), own.port});
    }
    return to_text(
               light::Link{.server = link.server, .network = link.network, .epoch = link.epoch}) +
           "&wallet=desk";
}

bool WalletServer::is_plain_used() const { return was_plain_used_ || service_->is_used_directly(); }

void WalletServer::set_joining_reply(std::string reply) {
    service_->site().joining_reply = std::move(reply);
}

void WalletServer::set_former_url(std::string url) { service_->site().former_url = std::move(url); }

}  // namespace bezant::serving
