// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <vector>

#include "sim/attacks/support/roles.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

/// What a scenario asks for, before its attack changes it.
struct Wishes {
    explicit Wishes(const Scenario& scenario);

    WorkloadSettings workload;
    std::vector<GivenShare> shares;  ///< the shares of the hash rate that keys name
    /// Whether the number of blocks is a wish. An attack's own scenario leaves it to the attack.
    bool are_blocks_given = false;
    std::size_t faults = 0;  ///< the [[fault]] tables; an attack may add its own after them
};

}  // namespace bezant::sim
