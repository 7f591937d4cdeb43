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
/// "Nonparametric estimation from incomplete observations"). A figure that the estimate does not
/// reach is a lower bound: that of all waits as far as they were observed.
[[nodiscard]] Summary::Confirmation waiting_times(std::span<const Wait> waits, Time end);

/// Finds the spans in which some wait goes on and none ends, and counts those of `stall_min` or
/// more. No wait ends after `end`.
[[nodiscard]] Summary::Stalls stalls_among(std::span<const Wait> waits, Time end,
                                           Duration stall_min);

}  // namespace bezant::sim
