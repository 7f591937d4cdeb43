// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <sys/resource.h>

#include <cstdint>

namespace bezant::system {

/// The most bytes that this process has had in memory at one time.
[[nodiscard]] inline std::uint64_t peak_memory_bytes() {
#ifdef __APPLE__
    constexpr std::uint64_t unit_bytes = 1;
#else
    constexpr std::uint64_t unit_bytes = 1'024;
#endif
    rusage used{};
    (void)getrusage(RUSAGE_SELF, &used);
    return static_cast<std::uint64_t>(used.ru_maxrss) * unit_bytes;
}

}  // namespace bezant::system
