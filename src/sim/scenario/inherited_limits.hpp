// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario.hpp"

namespace bezant::sim {

/// Tells whether the user has set a key on top of the scenario, by a flag, a plan or an argument.
using IsFlagged = std::function<bool(std::string_view key)>;

/// Lifts each limit of a built-in scenario's stream that would cut short what the user has set
/// (docs/scenarios.md, "Limits of built-in scenarios"). The scenario must be valid.
void lift_inherited_limits(Scenario& scenario, const IsFlagged& is_flagged);

/// Raises `virtual_time_max` to its maximum if it is not set and the stream may reach it.
void lift_time_limit(Scenario& scenario);

/// Returns a sentence for each limit of a valid scenario that will override another setting.
[[nodiscard]] std::vector<std::string> doubts_about_limits(const Scenario& scenario,
                                                           const IsFlagged& is_flagged);

}  // namespace bezant::sim
