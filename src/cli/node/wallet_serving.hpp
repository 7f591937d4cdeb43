// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <memory>
#include <optional>

#include "cli/node/node_options.hpp"
#include "cli/node/server_watch.hpp"
#include "cli/node/url_watch.hpp"
#include "node/serving/wallet_server.hpp"

namespace bezant::cli {

inline constexpr const char* usual_wallets_address = "0.0.0.0:7434";

struct WalletServingOptions {
    std::optional<serving::WalletServerOptions> server;  ///< empty without --serve-wallets
    PageWish page;
    bool is_url_named = false;  ///< by the operator, so the node tries it itself
};

/// Reads the flags for light wallets. It raises the limit of open files, and leaves the wallets
/// only those that the rest of the node does not need.
[[nodiscard]] Result<WalletServingOptions> wallet_serving_options(const NodeFlags& flags);

/// A node's server of wallets, if it has one, and all that watches it and the club's other servers.
/// It prints the invitation, and on a signed network again whenever that has changed. Only the
/// club's machines can change it, so no stranger can fill the log.
class WalletServing {
public:
    /// The node and the log must outlive the result.
    [[nodiscard]] static Result<std::unique_ptr<WalletServing>> start(boost::asio::io_context& loop,
                                                                      node::RunningNode& node,
                                                                      WalletServingOptions options,
                                                                      const node::Log& log);

    /// Returns null if the node serves no wallets.
    [[nodiscard]] serving::WalletServer* server() const { return server_.get(); }

private:
    explicit WalletServing(boost::asio::io_context& loop) : timer_(loop) {}

    void print_invitation();
    void watch_invitation(bool is_signed);

    boost::asio::steady_timer timer_;
    std::unique_ptr<serving::WalletServer> server_;
    std::optional<UrlWatch> url_watch_;
    std::optional<ServerWatch> server_watch_;
    bool has_page_ = false;
    std::string printed_;
};

}  // namespace bezant::cli
