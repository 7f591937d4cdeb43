// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/deviations/fault_census.hpp"
#include "sim/deviations/hash_rate_census.hpp"
#include "sim/deviations/load_census.hpp"
#include "sim/deviations/order_census.hpp"

namespace bezant::sim {

/// What has happened in a run of full nodes, as far as it is compared with the scenario and with
/// the assumptions of theory.
struct Census {
    HashRateCensus hash_rates;
    LoadCensus load{};
    FaultCensus faults{};
    OrderCensus orders{};
    /// Whether a [[hash_rate]] table or a switcher has changed a hash rate during the workload.
    bool have_rates_changed = false;
    std::vector<Fault> inflicted{};  ///< the faults that a program has caused, with their times
    std::uint32_t rounds = 0;
    bool was_held = false;  ///< a program has decided how long the run lasts
};

}  // namespace bezant::sim
