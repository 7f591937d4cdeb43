// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <map>
#include <vector>

#include "core/participant/addresses/network_address.hpp"
#include "node/lifetime.hpp"
#include "node/serving/limits.hpp"
#include "node/serving/pause.hpp"

namespace bezant::serving {

/// Runs strangers' jobs on the node's thread, within one part in `thread_parts` of its time. Beyond
/// that they wait in lines. The lines get equal time, so a flood of costly jobs of one kind does
/// not hold up the other kinds. Within a line the clients take turns, so that any number of jobs
/// of one client delays another's job by two at most.
class ThreadShare {
public:
    /// Does its work, and returns the time that it has caused elsewhere, which counts, too.
    using Job = std::function<Duration()>;

    ThreadShare(const boost::asio::any_io_executor& executor, std::size_t lines)
        : timer_(executor), lines_(lines) {}

    /// Returns false, and has not run the job, if the pause is abandoned or `patience` is over.
    [[nodiscard]] node::Task<bool> run(std::size_t line, const Host& client, const Job& job,
                                       Pause& pause, Duration patience = turn_wait_max);

    /// Returns how many clients wait in a line.
    [[nodiscard]] std::size_t clients_in(std::size_t line) const {
        return lines_.at(line).clients.size();
    }

private:
    class Ticket;
    struct Client {
        std::size_t tickets = 0;
        std::uint64_t last_round = 0;
    };
    /// A round has at most one ticket of each client. No ticket joins a round that has begun.
    struct Line {
        std::multimap<std::uint64_t, Ticket*> tickets;  ///< by round, and then oldest first
        std::map<Host, Client> clients;                 ///< that have tickets
        std::uint64_t round = 0;                        ///< of the ticket that was served last
        Duration used;
    };

    [[nodiscard]] bool has_credit();
    void carry_out(Line& line, const Job& job);
    void serve_later();
    void serve();

    boost::asio::steady_timer timer_;
    std::vector<Line> lines_;
    Duration used_before_;  ///< by the line that was served last
    Duration credit_ = burst_max;
    Clock::time_point credited_at_ = Clock::now();
    bool will_serve_ = false;
    node::Lifetime lifetime_;
};

}  // namespace bezant::serving
