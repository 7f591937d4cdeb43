// SPDX-License-Identifier: Apache-2.0
#include "node/driver/timer_queue.hpp"

#include <utility>

#include "node/spawn.hpp"

namespace bezant::node {

TimerQueue::TimerQueue(const boost::asio::any_io_executor& executor, Fired fired)
    : fired_(std::move(fired)), alarm_(executor) {}

void TimerQueue::set(const Timer& timer, Duration delay) {
    const Clock::time_point due = Clock::now() + real(std::max(delay, Duration{}));
    const auto [position, added] =
        waiting_.insert({.due = due, .number = next_number_++, .timer = timer});
    if (position == waiting_.begin()) arm();
}

void TimerQueue::forget(PeerId peer) {
    std::erase_if(waiting_, [peer](const Waiting& waiting) {
        return waiting.timer.has_peer() && waiting.timer.peer == peer;
    });
}

void TimerQueue::arm() {
    alarm_.expires_at(waiting_.begin()->due);
    alarm_.async_wait(
        [this, alive = lifetime_.watch()](const boost::system::error_code& cancelled) {
            if (!cancelled && *alive) fire();
        });
}

// Fires one timer at a time, so that the loop can do other work between two.
void TimerQueue::fire() {
    if (waiting_.empty()) return;
    if (waiting_.begin()->due <= Clock::now()) {
        const Timer timer = waiting_.extract(waiting_.begin()).value().timer;
        fired_(timer);
    }
    if (!waiting_.empty()) arm();
}

}  // namespace bezant::node
