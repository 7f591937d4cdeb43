// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/best_strategy.hpp"

#include "sim/attacks/theory/race_solver.hpp"

namespace bezant::sim {

namespace {

constexpr double revenue_precision = 1e-6;
constexpr std::uint32_t race_length_first = 64;
constexpr std::uint32_t race_length_max = 1'024;
constexpr std::uint32_t trail_max = 512;

/// Returns limits for races up to this length. So far behind, the miner catches up so rarely that
/// even the longest race is not worth a try.
RaceLimits limits_for(std::uint32_t length, double share) {
    constexpr double not_worth_it = 0.01;
    RaceLimits limits{.theirs_max = length, .behind_max = 1};
    for (double expected = length; expected > not_worth_it && limits.behind_max < trail_max;
         ++limits.behind_max)
        expected *= share / (1 - share);
    return limits;
}

}  // namespace

BestStrategy best_strategy(const RaceOdds& odds) {
    for (std::uint32_t length = race_length_first;; length *= 2) {
        const RaceLimits limits = limits_for(length, odds.share);
        auto strategy = std::make_unique<RaceTable>(limits);
        const double least = RaceSolver{odds, limits, RaceSolver::Beyond::ends}.optimise(*strategy);
        RaceTable generous{limits};
        const double most =
            RaceSolver{odds, limits, RaceSolver::Beyond::favours}.optimise(generous);
        if (most - least > revenue_precision && length < race_length_max) continue;
        return {.strategy = std::move(strategy), .revenue = least, .revenue_max = most};
    }
}

}  // namespace bezant::sim
