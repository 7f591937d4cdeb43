// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <memory>

#include "node/rpc/served_wallets.hpp"
#include "node/running_node.hpp"
#include "node/serving/limits.hpp"
#include "node/serving/wallet_files.hpp"
#include "system/http/http_server.hpp"

namespace bezant::serving {

class WalletService;

struct WalletServerOptions {
    NetworkAddress address;
    /// Returns the URLs at which wallets reach a server that listens there, the best first, and
    /// without a slash at their ends. There must be at least one.
    std::function<std::vector<std::string>(const NetworkAddress&)> urls;
    /// The URL of another server whose page the links name; empty for this one's own.
    std::string page{};
    PlainClients clients = PlainClients::all;
    WalletFiles files{};
    std::size_t connections_max = serving::connections_max;
};

/// Serves light wallets at a port that reaches nothing else of the node.
class WalletServer final : public rpc::ServedWallets {
public:
    /// The node must keep an index, run on this loop, and outlive the server. An error is a
    /// sentence that names the address.
    [[nodiscard]] static Result<std::unique_ptr<WalletServer>> start(
        boost::asio::io_context& loop, node::RunningNode& node, const WalletServerOptions& options);

    /// The address at which it listens, with the actual port.
    [[nodiscard]] NetworkAddress address() const { return server_->addresses().front(); }
    [[nodiscard]] Counts counts() const override;
    [[nodiscard]] std::vector<std::string> invitations() const override;
    [[nodiscard]] std::string desk_link() const override;
    /// Returns the URLs at which wallets reach it, the best first.
    [[nodiscard]] std::vector<std::string> urls() const { return urls_(address()); }
    /// Whether wallets on other machines have used a URL without TLS, in this run or an earlier
    /// one.
    [[nodiscard]] bool is_plain_used() const;

    void note_plain_used() { was_plain_used_ = true; }
    /// Replaces the `page` of the options.
    void set_page(std::string url) { page_ = std::move(url); }
    /// Lets the page tell members where their wallets were.
    void set_former_url(std::string url);
    /// Sets what a node that joins is told. Anybody may read it.
    void set_joining_reply(std::string reply);

private:
    WalletServer() = default;

    decltype(WalletServerOptions::urls) urls_;
    std::string page_;
    bool has_desk_ = false;
    bool was_plain_used_ = false;
    std::unique_ptr<system::HttpServer> server_;
    WalletService* service_ = nullptr;  ///< belongs to the server
};

}  // namespace bezant::serving
