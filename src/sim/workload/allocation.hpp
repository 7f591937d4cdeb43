// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/scenario.hpp"

namespace bezant::sim {

/// Returns `network.allocation`, or more if the workload needs that.
[[nodiscard]] Amount allocation_for_workload(const Scenario& scenario);

/// Raises `network.allocation` and `network.allocation_coins` to what the workload needs, except
/// where the scenario sets them. A payment holds its coin until a block confirms it, so a workload
/// needs as many coins as payments can wait at once. It gives at most a million coins in all.
void allocate_for_workload(Scenario& scenario);

}  // namespace bezant::sim
