// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>

#include "core/base/time.hpp"
#include "core/chain/block_tree.hpp"
#include "core/rules/bounded.hpp"

namespace bezant {

/// A rate limit on stale headers, and so on stale blocks. With the schedules `asert` and `realtime`
/// a rival of the tip can be free. Past the limit, a new fork must bring the work of the easiest
/// block of the schedule `bounded`. It holds for all peers together, because connections are free.
class ForkLimit {
public:
    static constexpr std::int64_t burst = 32;
    static constexpr std::int64_t per_interval = 2;
    /// One long fork overdraws the limit to this at most, so that it recovers in a known time.
    static constexpr std::int64_t debt_max = 256;
    /// A better chain may always bring so many headers for each height that it gains. So honest
    /// races end as usual.
    static constexpr std::uint64_t per_height = 8;

    /// Notes a new header, which has moved the best header from one height to another.
    void note(BlockIndex header, Height before, Height after, Time now, const Parameters& rules) {
        newest_ = header;
        const std::int64_t stale = std::int64_t{1} + before.value - after.value;
        if (stale <= 0) return;
        paid_until_ = std::min(std::max(paid_until_, now) + time_for(stale, rules),
                               now + time_for(debt_max, rules));
    }

    /// The header that was noted last. Its child makes no new fork.
    [[nodiscard]] BlockIndex newest() const { return newest_; }

    /// Returns the work that a new fork must bring now; 0 within the limit.
    [[nodiscard]] Uint256 price(Time now, const Parameters& rules) const {
        const bool has_free_blocks =
            rules.schedule == TargetSchedule::asert || rules.schedule == TargetSchedule::realtime;
        if (!has_free_blocks || paid_until_ < now + time_for(burst, rules)) return {};
        return claimed_work(rules.genesis.header) / Uint256{bounded_easing_max};
    }

private:
    static Duration time_for(std::int64_t headers, const Parameters& rules) {
        return milliseconds(headers * rules.block_interval_seconds * 1'000 / per_interval);
    }

    BlockIndex newest_;
    Time paid_until_;
};

}  // namespace bezant
