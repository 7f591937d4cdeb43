// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <filesystem>
#include <optional>

#include "node/log.hpp"
#include "node/serving/wallet_server.hpp"

namespace bezant::cli {

/// What the file `wallets.url` in a node's folder says, in three lines.
struct UrlHistory {
    std::string url;     ///< where wallets reach the node; empty if it has never served
    std::string former;  ///< where they did before it moved
    /// Whether members may keep wallets at `url`, and that has no TLS. Release 0.3.0 has not noted
    /// it, so for its file the answer is yes.
    bool is_plain_used = false;

    [[nodiscard]] static UrlHistory of(const std::filesystem::path& folder);

    friend bool operator==(const UrlHistory&, const UrlHistory&) = default;
};

/// Says when the URL of the invitation no longer leads here: a browser keeps a wallet for one host
/// and port. On a signed network it also lets the node tell the others its URL, or that it has
/// none.
class UrlWatch {
public:
    /// The server may be null. It, the node and the log must outlive this object.
    UrlWatch(boost::asio::io_context& loop, node::RunningNode& node, serving::WalletServer* server,
             spdlog::logger& log);
    UrlWatch(const UrlWatch&) = delete;
    UrlWatch& operator=(const UrlWatch&) = delete;
    /// Stores what has happened since the last look.
    ~UrlWatch();

private:
    void look();
    void store();
    void note_move(const std::vector<std::string>& urls);
    void announce(const std::string& url);
    /// Warns once each time that a server on all addresses has to fall back to loopback.
    void warn_of_loopback(const std::string& url);

    boost::asio::steady_timer timer_;
    node::RunningNode& node_;
    serving::WalletServer* server_;
    spdlog::logger& log_;
    UrlHistory history_;
    UrlHistory stored_ = history_;
    std::optional<std::string> announced_;
    bool lacks_address_ = false;
};

}  // namespace bezant::cli
