// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <memory>
#include <optional>

#include "cli/node/node_options.hpp"
#include "node/serving/wallet_server.hpp"

namespace bezant::cli {

/// The options of the server for light wallets; nothing without --serve-wallets. It raises the
/// limit of open files, and leaves the wallets only those that the rest of the node does not need.
[[nodiscard]] Result<std::optional<serving::WalletServerOptions>> wallet_server_options(
    const NodeFlags& flags);

/// Starts the server, and prints and logs its invitation. Null without options.
[[nodiscard]] Result<std::unique_ptr<serving::WalletServer>> start_wallet_server(
    boost::asio::io_context& loop, node::RunningNode& node,
    std::optional<serving::WalletServerOptions> options, const node::Log& log);

/// Prints the invitation again after each handover, because it names the epoch, and when
/// the signers' servers have changed. Other servers do not count, or a stranger could fill the log.
class NewInvitations final : public node::NodeListener {
public:
    /// The server may be null. Both must outlive this object.
    NewInvitations(boost::asio::io_context& loop, node::RunningNode& node,
                   const serving::WalletServer* server);
    ~NewInvitations() override { node_.remove_listener(*this); }

    void noticed(const Notice& notice, Time now) override;
    void peer_connected(const node::PeerReport& /*peer*/) override {}
    void peer_gone(const node::PeerReport& /*peer*/) override {}

private:
    void watch_servers();
    void print();

    boost::asio::steady_timer timer_;
    node::RunningNode& node_;
    const Archive& archive_;
    const serving::WalletServer* server_;
    std::vector<std::string> printed_servers_;  ///< of the signers
};

/// Says when the URL of the invitation no longer leads here: a browser keeps a wallet for one host
/// and port. The file `wallets.url` in the node's folder has that URL, and the one before.
/// On a signed network it also lets the node tell the others its URL, or that it has none.
class UrlWatch {
public:
    /// The server may be null. It, the node and the log must outlive this object.
    UrlWatch(boost::asio::io_context& loop, node::RunningNode& node, serving::WalletServer* server,
             const node::Log& log);

private:
    void look(bool is_first);
    void announce(const std::string& url);
    /// Warns once each time that a server on all addresses has to fall back to loopback.
    void warn_of_loopback(const std::string& url);

    boost::asio::steady_timer timer_;
    node::RunningNode& node_;
    std::filesystem::path file_;
    serving::WalletServer* server_;
    spdlog::logger& log_;
    std::string url_;
    std::optional<std::string> announced_;
    bool lacks_address_ = false;
};

}  // namespace bezant::cli
