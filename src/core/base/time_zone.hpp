// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>
#include <vector>

namespace bezant {

/// How the clocks of a place differ from UTC. Times are in seconds since 1970.
struct TimeZone {
    /// From `time` on, clocks are `offset` seconds ahead of UTC.
    struct Change {
        std::uint32_t time;
        std::int32_t offset;
    };

    std::string name = "UTC";
    /// They ascend by time, and the first also holds for all earlier times. None means UTC.
    std::vector<Change> changes{};

    /// Returns a time plus the offset that holds at that time.
    [[nodiscard]] std::int64_t local(std::int64_t time) const {
        if (changes.empty()) return time;
        const auto next =
            std::partition_point(changes.begin() + 1, changes.end(),
                                 [time](const Change& change) { return change.time <= time; });
        return time + std::prev(next)->offset;
    }
};

}  // namespace bezant
