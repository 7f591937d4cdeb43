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
    /// Returns the URLs at which wallets reach it, the best first.
    [[nodiscard]] std::vector<std::string> urls() const { return urls_(address()); }
    /// Returns the URLs of the other signers' servers.
    [[nodiscard]] std::vector<std::string> other_servers() const;

    /// Lets the page tell members where their wallets were.
    void set_former_url(std::string url);
    /// Sets what a node that joins is told. Anybody may read it.
    void set_joining_reply(std::string reply);

private:
    WalletServer() = default;

    decltype(WalletServerOptions::urls) urls_;
    std::string page_;
    std::unique_ptr<system::HttpServer> server_;
    WalletService* service_ = nullptr;  ///< belongs to the server
};

}  // namespace bezant::serving
