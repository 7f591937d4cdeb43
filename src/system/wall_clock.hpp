// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <chrono>

#include "core/base/time.hpp"

namespace bezant::system {

/// Returns the time of day, which can jump backwards when the clock is set.
inline Time time_of_day() {
    const auto since_1970 = std::chrono::system_clock::now().time_since_epoch();
    return {std::chrono::duration_cast<std::chrono::microseconds>(since_1970).count()};
}

}  // namespace bezant::system
