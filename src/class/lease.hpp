// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/base/time.hpp"

namespace bezant::web {

/// Decides when a server deletes a class. The time of day may be wrong for a while, as after a
/// start of the machine, so one reading of it deletes nothing.
class Lease {
public:
    /// How often the server calls `is_over`, by a clock that cannot be set.
    static constexpr Duration check_interval = seconds(60);

    Lease(Time used_at, std::uint32_t days) : used_at_(used_at), days_(days) {}

    [[nodiscard]] Time used_at() const { return used_at_; }
    [[nodiscard]] Time expiry() const { return used_at_ + seconds(std::int64_t{86'400} * days_); }

    /// Notes a use of the class. Returns whether `used_at` has changed, which it does once an hour.
    bool renew(Time now) {
        if (now <= used_at_ + hour && used_at_ <= now + hour) return false;
        used_at_ = now;
        return true;
    }

    /// Returns whether the class has been expired at each check for an hour.
    bool is_over(Time now) {
        expired_for_ = now < expiry() ? Duration{} : expired_for_ + check_interval;
        return expired_for_ > hour;
    }

private:
    static constexpr Duration hour = seconds(3'600);

    Time used_at_;
    std::uint32_t days_;
    Duration expired_for_{};
};

}  // namespace bezant::web
