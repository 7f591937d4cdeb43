// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "sim/topology/topology_error.hpp"

namespace bezant::sim {

/// One day, longer than light takes across the solar system.
constexpr std::int64_t link_latency_ms_max = 86'400'000;
/// One petabit a second.
constexpr std::uint64_t link_bandwidth_bps_max = 1'000'000'000'000'000;

/// Reads a latency in milliseconds ("12", "0.5", "1e-3") or with a unit ("0.5 s", "80ms", "300
/// us"), at least 0, and rounds it to the microsecond. `line` goes into the error.
[[nodiscard]] Result<Duration, TopologyError> link_latency_from_text(std::string_view text,
                                                                     std::size_t line);

/// Reads a bandwidth in bits a second ("1000000", "1e6") or with a unit ("10 Mbit", "1 Gbit/s",
/// "81920 Kibit"): a whole number of bits, at least 1.
[[nodiscard]] Result<std::uint64_t, TopologyError> link_bandwidth_from_text(std::string_view text,
                                                                            std::size_t line);

}  // namespace bezant::sim
