// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <chrono>

#include "node/spawn.hpp"
#include "system/http/as_result.hpp"

namespace bezant::serving {

using Clock = std::chrono::steady_clock;

/// Lets a request sleep until it is woken, a time has come, or nobody wants its reply any more.
class Pause {
public:
    explicit Pause(const boost::asio::any_io_executor& executor) : timer_(executor) {}

    [[nodiscard]] node::Task<> until(Clock::time_point end) {
        if (is_abandoned_) co_return;
        timer_.expires_at(end);
        co_await timer_.async_wait(system::as_result);
    }
    void wake() { timer_.cancel(); }

    /// Ends this sleep and all later ones.
    void abandon() {
        is_abandoned_ = true;
        wake();
    }
    [[nodiscard]] bool is_abandoned() const { return is_abandoned_; }

private:
    boost::asio::steady_timer timer_;
    bool is_abandoned_ = false;
};

}  // namespace bezant::serving
