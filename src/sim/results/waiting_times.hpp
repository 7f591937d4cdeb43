// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include <optional>
#include <span>
#include "sim/summary.hpp"

namespace bezant::sim {

/// The wait of a payment.
struct Wait {
    Time since;
    std::optional<Time> until;  ///< empty if it had not ended when the run did
};

/// Estimates waiting times of which some had not ended when the run did (Kaplan and Meier 1958,
/// "Nonparametric estimation from incomplete observations"). A quantile that the estimate does not
/// reach is the longest time of either kind, and the mean is restricted to that time.
[[nodiscard]] Summary::Confirmation waiting_times(std::span<const Wait> waits, Time end);

/// Finds the spans in which no wait ends, and counts those of `stall_min` or more. A span begins
/// with the oldest of the waits that end it, or that follow with pauses below five seconds, but not
/// before the previous end. The last one begins with the first wait after all ends. So a wait that
/// others overtake makes no stall of their idle time.
[[nodiscard]] Summary::Stalls stalls_among(std::span<const Wait> waits, Time end,
                                           Duration stall_min);

}  // namespace bezant::sim
