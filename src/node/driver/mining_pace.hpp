// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace bezant::node {

/// Limits a miner to a number of attempts a second. The miner earns attempts while it runs,
/// whatever its job, and takes them before it makes them. It begins stopped, with none. The class
/// is not thread-safe, and the moments that it is given must not decrease.
class MiningPace {
public:
    using Moment = std::chrono::steady_clock::time_point;

    /// A miner that comes late makes up for at most this much time, so a process that was suspended
    /// does not mine in a burst.
    static constexpr double catch_up_seconds_max = 0.1;

    explicit MiningPace(double attempts_per_second) : rate_(attempts_per_second) {}

    [[nodiscard]] double rate() const { return rate_; }

    /// A stopped miner earns nothing, and keeps what it has earned.
    void set_running(bool is_running, Moment now) {
        earn_until(now);
        is_running_ = is_running;
    }

    /// Takes this many attempts. Returns false, and takes none, if they are not earned yet.
    [[nodiscard]] bool take(std::uint64_t attempts, Moment now) {
        earn_until(now);
        const double left = earned_ - static_cast<double>(attempts);
        if (left < 0) return false;
        earned_ = std::min(left, rate_ * catch_up_seconds_max);
        return true;
    }

    /// Puts back attempts that were taken but not made.
    void refund(std::uint64_t attempts) { earned_ += static_cast<double>(attempts); }

    /// Returns when to ask again for attempts that `take` has refused. That is within an hour, so
    /// that no rate overflows the clock.
    [[nodiscard]] Moment retry_at(std::uint64_t attempts) const {
        const Seconds wait{(static_cast<double>(attempts) - earned_) / rate_};
        return earned_at_ + std::chrono::ceil<std::chrono::microseconds>(
                                std::min<Seconds>(wait, std::chrono::hours{1}));
    }

private:
    using Seconds = std::chrono::duration<double>;

    void earn_until(Moment now) {
        if (is_running_) earned_ += rate_ * Seconds{now - earned_at_}.count();
        earned_at_ = now;
    }

    double rate_;
    double earned_ = 0;
    Moment earned_at_;
    bool is_running_ = false;
};

}  // namespace bezant::node
