// SPDX-License-Identifier: Apache-2.0
// The share of the hash rate from which selfish mining pays for each of two equal miners: Bai,
// Zhou, Wang, Xu, Wang and Kong 2019, "A deep dive into blockchain selfish mining", give 21.48 %.
// Here messages take almost no time, and in a tie each branch gets an equal part of the other
// miners.
// A miner publishes its branch when that has four blocks. Without this limit the share is smaller.
#include <array>

#include "sim/relay/relay_world.hpp"
#include "study/fidelity/built_in_scenario.hpp"
#include "study/fidelity/check.hpp"
#include "study/fidelity/mined_world.hpp"

namespace bezant::fidelity {

namespace {

constexpr std::array<double, 2> percents_compared{20, 23};

/// By how many percentage points each attacker's revenue is above its share of the hash rate.
double gain_of_two(double share_percent, std::uint64_t seed, const Plan& plan) {
    sim::Scenario scenario = mining_scenario(4, 20'000, seed);
    scenario.model = sim::Model::relay;
    scenario.topology.generator = "complete";
    scenario.network.block_interval_seconds = 600;
    scenario.attack.kind = sim::AttackKind::selfish;
    scenario.attack.hash_share = static_cast<sim::PartsPerMillion>(share_percent * 1e4);
    scenario.attack.gamma = sim::one_million / 2;
    scenario.attack.branch_max = 4;
    scenario.attack.further = {{.participant = 1}};
    const sim::ChainFigures chain = relay_world_of(scenario, plan).run().value().chain;
    return percent * (chain.share_of(chain.revenues[0]) + chain.share_of(chain.revenues[1])) / 2 -
           share_percent;
}

}  // namespace

std::vector<Finding> check_two_attackers(const Plan& plan) {
    std::vector<std::array<double, 2>> gains(plan.scaled(60, 12));
    plan.runner(gains.size(), [&](std::size_t i) {
        const std::uint64_t seed = plan.seed_of("two attackers", i);
        gains[i] = {gain_of_two(percents_compared[0], seed, plan),
                    gain_of_two(percents_compared[1], seed, plan)};
    });
    Finding finding = zero_of_line("each of two equal miners", 21.48, percents_compared, gains);
    finding.wrong = WrongModel{"the threshold of a single miner", 25};
    return {finding};
}

}  // namespace bezant::fidelity
