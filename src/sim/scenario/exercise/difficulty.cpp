// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/exercise/difficulty.hpp"

#include <algorithm>

#include "sim/links/network_parameters.hpp"
#include "sim/mining/hash_rate.hpp"
#include "sim/workload/allocation.hpp"

namespace bezant::sim {

namespace {

/// A block reaches everybody in a small network in a fraction of this time, so a round seldom has a
/// second one.
constexpr double block_seconds = 4;

std::uint64_t automatic_hash_rate(const NetworkSettings& network) {
    const double hashes = first_hashes_per_block(network_parameters(network, {}));
    return static_cast<std::uint64_t>(
        std::clamp(hashes / block_seconds, 1.0, static_cast<double>(hash_rate_max)));
}

}  // namespace

bool does_difficulty_count(const NetworkSettings& network) {
    return network.difficulty && network.hashes_per_block == hashes_for_zeros(*network.difficulty);
}

void follow_target(Scenario& scenario) {
    if (scenario.mining.is_rate_automatic)
        scenario.mining.hash_rate = automatic_hash_rate(scenario.network);
}

void suit_hash_rate(Scenario& scenario, const IsFlagged& is_chosen) {
    MiningSettings& mining = scenario.mining;
    if (scenario.workload.kind == WorkloadKind::rounds && !is_chosen("mining.hash_rate") &&
        !scenario.network.block_interval_seconds) {
        const std::uint64_t automatic = automatic_hash_rate(scenario.network);
        const bool is_easy = runs_in_rounds(scenario) && automatic < mining.hash_rate;
        // If the rate is the same, only a saved scenario differs: it follows a later edit.
        mining.is_rate_automatic =
            does_difficulty_count(scenario.network) || is_easy || automatic == mining.hash_rate;
    }
    follow_target(scenario);
}

}  // namespace bezant::sim
