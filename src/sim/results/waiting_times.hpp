// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "sim/summary.hpp"

namespace bezant::sim {

/// Estimates waiting times of which some had not ended when the run did (Kaplan and Meier 1958,
/// "Nonparametric estimation from incomplete observations"). A quantile that the estimate does not
/// reach is the longest time of either kind, and the mean is restricted to that time.
[[nodiscard]] Summary::Confirmation waiting_times(std::vector<Duration> ended,
                                                  std::vector<Duration> censored);

}  // namespace bezant::sim
