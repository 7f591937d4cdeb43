// SPDX-License-Identifier: Apache-2.0
#include "sim/results/chain_figures.hpp"

#include "sim/mining/hash_rate.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

ChainFigures::ChainFigures(const Scenario& scenario, Reorganisations the_reorganisations)
    : reorganisations(the_reorganisations), blocks_wanted_(scenario.workload.blocks) {
    if (scenario.workload.kind == WorkloadKind::stream) duration_ = scenario.workload.duration;
    const std::vector<HashRate> rates = scenario.network.signers > 0
                                            ? std::vector<HashRate>(scenario.participants)
                                            : hash_rates(scenario);
    const HashRate all = sum_of(rates);
    for (const HashRate rate : rates)
        revenues.push_back(
            {.hash_share = ratio(rate.per_million_seconds, all.per_million_seconds)});
    for (const std::uint32_t who : attackers_of(scenario.attack)) revenues[who].is_attacker = true;
}

void ChainFigures::add(std::uint32_t miner, Duration published, Amount reward) {
    ++blocks;
    ++revenues[miner].blocks;
    rewards.value += reward.value;
    revenues[miner].amount.value += reward.value;
    last_block_ = std::max(last_block_, published);
}

Duration ChainFigures::span() const {
    const bool has_all_blocks = blocks_wanted_ > 0 && blocks >= blocks_wanted_;
    return has_all_blocks ? last_block_ : std::max(last_block_, duration_);
}

double ChainFigures::block_interval_seconds() const {
    return ratio(static_cast<std::uint64_t>(span().microseconds), blocks) / 1e6;
}

double ChainFigures::per_hour(const Revenue& of) const {
    constexpr double microseconds_per_hour = 3'600e6;
    return ratio(of.amount.value, static_cast<std::uint64_t>(span().microseconds)) *
           microseconds_per_hour / static_cast<double>(bezants(1).value);
}

}  // namespace bezant::sim
