// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>

#include "core/base/time.hpp"

namespace bezant::node {

/// Bounds how long miners get no work while a node catches up. Otherwise a peer with a few headers
/// whose blocks it withholds could stop all miners but its own. Each header and each block that
/// brings the node further than ever allows a tenth of a block interval.
class MiningPause {
public:
    /// The longest pause without progress.
    static constexpr Duration length_max = seconds(20);

    explicit MiningPause(std::uint32_t block_seconds)
        : step_(std::int64_t{block_seconds} * 100'000) {}

    /// Notes the sum of the heights of best header and tip.
    void note(std::uint64_t heights, Time now) {
        const std::uint64_t steps = std::max(heights, heights_) - heights_;
        heights_ += steps;
        const auto enough = static_cast<std::uint64_t>(length_max.microseconds / step_ + 1);
        const Duration allowed =
            microseconds(static_cast<std::int64_t>(std::min(steps, enough)) * step_);
        end_ = std::min(std::max(end_, now) + allowed, now + length_max);
    }

    [[nodiscard]] Time end() const { return end_; }

private:
    std::int64_t step_;  ///< in microseconds
    std::uint64_t heights_ = 0;
    Time end_;
};

}  // namespace bezant::node
