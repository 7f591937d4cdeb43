// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <list>
#include <vector>

#include "node/lifetime.hpp"
#include "node/serving/limits.hpp"
#include "node/serving/pause.hpp"

namespace bezant::serving {

/// Runs strangers' jobs on the node's thread, within one part in `thread_parts` of its time. Beyond
/// that they wait in lines. The lines get equal time, so a flood of costly jobs of one kind does
/// not hold up the other kinds. Within a line the first to come is served first.
class ThreadShare {
public:
    /// Does its work, and returns the time that it has caused elsewhere, which counts, too.
    using Job = std::function<Duration()>;

    ThreadShare(const boost::asio::any_io_executor& executor, std::size_t lines)
        : timer_(executor), lines_(lines) {}

    /// Returns false, and has not run the job, if the pause is abandoned or `patience` is over.
    [[nodiscard]] node::Task<bool> run(std::size_t line, const Job& job, Pause& pause,
                                       Duration patience = turn_wait_max);

private:
    class Ticket;
    struct Line {
        std::list<Ticket*> tickets;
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
