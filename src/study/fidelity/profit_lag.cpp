// SPDX-License-Identifier: Apache-2.0
// How long a selfish miner earns less than an honest one under Bitcoin's retarget. Grunspan and
// Pérez-Marco 2018, "On profitability of selfish mining", show that it gains only after the target
// has changed, and ask for this time.
//
// With the share q of the hash rate, p = 1 - q, the miner has the share r of the main chain
// (selfish_revenue). For each block of the main chain, d blocks are found:
//
//     d = (p - q + pq (p - q) + pq) / (p^2 q + p - q)
//
// So the first period takes d times as long as planned, and later ones are on time. After t planned
// periods the miner has earned r + r (t - d), where honest mining earns q t. Both are equal at
// t = r (d - 1) / (r - q).
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "sim/attacks/theory/odds.hpp"
#include "study/fidelity/check.hpp"
#include "study/fidelity/mined_world.hpp"

namespace bezant::fidelity {

namespace {

constexpr std::uint32_t lag_interval_s = 600;
constexpr std::uint32_t lag_period = 2'016;
constexpr double blocks_per_day = 86'400.0 / lag_interval_s;
/// Revenues are compared at these days. The longest first period takes 20.
constexpr std::array<double, 2> days_compared{21, 35};
constexpr std::array<sim::RaceOdds, 2> lag_races{
    {{.share = 0.35, .tie_share = 0.5}, {.share = 0.4, .tie_share = 0.5}}};

double expected_lag_days(const sim::RaceOdds& race) {
    const double q = race.share;
    const double p = 1 - q;
    const double found = (p - q + p * q * (p - q) + p * q) / (p * p * q + p - q);
    const double revenue = sim::selfish_revenue(race);
    return revenue * (found - 1) / (revenue - q) * lag_period / blocks_per_day;
}

/// The miner's blocks on the main chain less those that honest mining expects, at `days_compared`.
std::array<double, 2> gains_of(const sim::RaceOdds& race, std::uint64_t seed, const Plan& plan) {
    sim::Scenario scenario = mining_scenario(5, 0, seed);
    scenario.workload.duration =
        seconds(static_cast<std::int64_t>(days_compared.back() + 2) * 86'400);
    scenario.network.schedule = TargetSchedule::retarget;
    scenario.network.block_interval_seconds = lag_interval_s;
    scenario.attack.kind = sim::AttackKind::selfish;
    scenario.attack.hash_share = static_cast<sim::PartsPerMillion>(race.share * 1e6);
    scenario.attack.gamma = static_cast<sim::PartsPerMillion>(race.tie_share * 1e6);
    const std::vector<MinedBlock> chain = main_chain_of(scenario, plan);
    std::array<double, 2> gains{};
    std::ranges::transform(days_compared, gains.begin(), [&](double days) {
        const auto own = std::ranges::count_if(chain, [&](const MinedBlock& block) {
            return block.miner == 0 && block.found_s <= days * 86'400;
        });
        return static_cast<double>(own) - race.share * days * blocks_per_day;
    });
    return gains;
}

}  // namespace

std::vector<Finding> check_profit_lag(const Plan& plan) {
    const std::uint32_t runs = plan.scaled(120, 12);
    std::vector<Finding> findings;
    for (const sim::RaceOdds& race :
         std::span{lag_races}.last(plan.is_quick() ? 1 : lag_races.size())) {
        const std::string what = fmt::format("{:.0f} % of the hash rate, gamma {:.1f}",
                                             percent * race.share, race.tie_share);
        std::vector<std::array<double, 2>> gains(runs);
        plan.runner(runs,
                    [&](std::size_t i) { gains[i] = gains_of(race, plan.seed_of(what, i), plan); });
        findings.push_back(zero_of_line(what, expected_lag_days(race), days_compared, gains));
        findings.back().wrong = WrongModel{"a miner that gains from the first day on", 0};
    }
    return findings;
}

}  // namespace bezant::fidelity
