// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <map>

#include "cli/client/web_client.hpp"
#include "cli/node/club_page.hpp"
#include "node/serving/wallet_server.hpp"

namespace bezant::cli {

/// Tries the servers of wallets of a signed network, and tells the participant which have answered,
/// and which page the node hands out (docs/design/reach.md). It never blocks the node.
class ServerWatch {
public:
    /// The server may be null. It, the node and the log must outlive this object.
    ServerWatch(boost::asio::io_context& loop, node::RunningNode& node,
                serving::WalletServer* server, PageWish wish, bool tries_own, spdlog::logger& log);

private:
    using Clock = std::chrono::steady_clock;
    struct Trial {
        std::uint64_t notice = 0;  ///< the number of the notice that was tried last
        Clock::time_point due_at{};
        unsigned failures = 0;  ///< in a row
    };

    void tick();
    void begin_trials();
    [[nodiscard]] std::string objection_to(const std::string& url) const;
    void end_trial(ServerId id, std::string failure);

    boost::asio::steady_timer timer_;
    node::RunningNode& node_;
    const SignedChain& chain_;
    serving::WalletServer* server_;
    bool tries_own_;
    ClubPage page_;
    Bytes request_;
    WebClient client_;
    std::map<ServerId, Trial> trials_;
    ServerTrials found_;
    Clock::time_point looked_at_;
};

}  // namespace bezant::cli
