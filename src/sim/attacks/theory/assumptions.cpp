// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/assumptions.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/deviations/census.hpp"
#include "sim/mining/mining.hpp"
#include "sim/results/quantiles.hpp"
#include "sim/results/wording.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

std::string SpreadTime::text() const {
    return fmt::format("blocks took {:.3g} s or more to spread, {:.0f} % of the time between them",
                       seconds, 100 * seconds / block_interval_seconds);
}

SpreadTime spread_time_of(const World& world) {
    const BlockTree& blocks = world.archive().blocks();
    const std::vector<std::uint32_t> attackers = attackers_of(world.scenario().attack);
    Quantiles times;
    Time next_found = world.now();
    for (auto block = static_cast<std::uint32_t>(blocks.size() - 1); block > 0; --block) {
        const BlockHistory* history = world.history(BlockIndex{block});
        if (history == nullptr) continue;
        const Duration gap = std::exchange(next_found, history->mined) - history->mined;
        if (history->reached.empty() || std::ranges::count(attackers, history->miner) > 0) continue;
        Duration last;
        for (const auto& after : history->reached)
            if (after && *after <= gap) last = std::max(last, *after);
        if (last > Duration{}) times.add(last);
    }
    const Duration interval = mean_time_of_block(blocks[world.common_tip()].header.target,
                                                 sum_of(hash_rates(world.scenario())));
    const Duration median = times.at(one_million / 2);
    return {.seconds = static_cast<double>(median.microseconds) / 1e6,
            .block_interval_seconds = static_cast<double>(interval.microseconds) / 1e6};
}

bool did_work_decide_ties(const World& world) {
    const BlockTree& blocks = world.archive().blocks();
    std::vector<BlockIndex> first_by_height{genesis_index};
    std::uint64_t rivals = 0;
    std::uint64_t unequal = 0;
    // A block comes after its parent, so no height is left out.
    for (BlockIndex block{1}; block.value < blocks.size(); ++block.value) {
        const std::uint32_t height = blocks[block].height.value;
        if (height == first_by_height.size()) {
            first_by_height.push_back(block);
        } else {
            ++rivals;
            unequal += blocks[block].work != blocks[first_by_height[height]].work ? 1U : 0U;
        }
    }
    // Under Bitcoin's retarget a few forks cross the end of a period.
    constexpr double unequal_share_max = 0.02;
    return ratio(unequal, rivals) > unequal_share_max;
}

Sentence broken_assumption(const World& world, const Assumptions& assumptions) {
    const Census& census = world.census();
    if (const Sentence& fault = census.faults.first_disturbance(); !fault.empty())
        return sentence("it assumes that nothing fails, but {}", fault);
    if (assumptions.steady_hash_rates && census.have_rates_changed)
        return "it assumes steady hash rates, but they changed";
    if (assumptions.first_seen_rule && world.scenario().own.fork_choice)
        return "it assumes that miners keep the block that they see first, but they had your rule";
    if (assumptions.first_seen_rule && did_work_decide_ties(world)) {
        return "it assumes that branches of equal length tie, but they differed in work, because "
               "the target changed";
    }
    return assumptions.no_delays ? broken_assumption(spread_time_of(world)) : Sentence{};
}

Sentence broken_assumption(const SpreadTime& spread) {
    return spread.is_long() ? "it assumes no delays, but " + spread.text() : "";
}

void withhold_theory(AttackOutcome& outcome, Sentence broken) {
    outcome.theory_odds.reset();
    for (AttackOutcome::Figure& figure : outcome.figures) figure.theory.reset();
    outcome.detail.add(sentence(" Theory does not apply to this run: {}.", broken));
    outcome.no_theory = std::move(broken);
}

void state_theory(AttackOutcome& outcome, Sentence broken, std::string_view claim) {
    if (!broken.empty()) return withhold_theory(outcome, std::move(broken));
    if (!claim.empty()) outcome.detail.append(" ").append(claim);
}

}  // namespace bezant::sim
