// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "node/stratum/stratum_session.hpp"

namespace bezant::stratum {

/// The connection of one mining program. One of its coroutines reads and answers, the other writes.
/// The object exists until both have ended.
class StratumClient : public std::enable_shared_from_this<StratumClient> {
public:
    using Socket = boost::asio::ip::tcp::socket;

    struct Timeouts {
        Duration setup;  ///< until the program has subscribed and named a worker
        Duration idle;   ///< between two lines
    };

    StratumClient(Socket socket, StratumContext& context, std::uint32_t number, Timeouts timeouts);

    /// Serves the program until either side ends the connection. After `disconnect`, the context is
    /// not used any more.
    [[nodiscard]] boost::asio::awaitable<void> run();

    /// Sends a job, if the program has subscribed and named a worker.
    void send_job(const WorkSource::Issued& issued, bool clean);
    /// Ends the connection at once.
    void disconnect();

private:
    [[nodiscard]] boost::asio::awaitable<void> write();
    [[nodiscard]] boost::asio::awaitable<bool> read_line();
    [[nodiscard]] boost::asio::awaitable<void> limit_rate();
    [[nodiscard]] boost::asio::awaitable<void> wait_for_reader();
    [[nodiscard]] bool answer_lines();
    [[nodiscard]] bool answer_line();
    void send(std::string_view text);

    Socket socket_;
    boost::asio::steady_timer signal_;  ///< never expires; it is cancelled to wake the writer
    boost::asio::steady_timer sent_;    ///< never expires; it is cancelled when texts were sent
    StratumContext& context_;
    StratumSession session_;
    Timeouts timeouts_;
    std::string received_;        ///< bytes that are not answered yet
    std::size_t line_bytes_ = 0;  ///< length of the first line in `received_`
    std::string unsent_;
    /// When the next line may be read without exceeding the allowed rate.
    boost::asio::steady_timer::time_point next_line_at_;
    bool is_ending_ = false;
};

}  // namespace bezant::stratum
