// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "sim/observer.hpp"
#include "sim/scenario.hpp"
#include "study/fidelity/check.hpp"

namespace bezant::fidelity {

/// A block of the main chain.
struct MinedBlock {
    double found_s = 0;  ///< seconds since the start
    sim::ParticipantId miner = 0;
    double target = 0;  ///< the target in its header
};

/// Returns a scenario in which full participants mine and make no payments. All are connected to
/// each other by links with a latency of one millisecond, so there are practically no forks.
[[nodiscard]] sim::Scenario mining_scenario(std::uint32_t participants, std::uint32_t blocks,
                                            std::uint64_t seed);

/// Runs a scenario after Plan::modify, and returns its main chain without the genesis block.
[[nodiscard]] std::vector<MinedBlock> main_chain_of(sim::Scenario scenario, const Plan& plan);

}  // namespace bezant::fidelity
