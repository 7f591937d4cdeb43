// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>

#include "sim/attacks/theory/mining_strategy.hpp"

namespace bezant::sim {

/// The best strategy that was found, and how good it is.
struct BestStrategy {
    std::unique_ptr<MiningStrategy> strategy;
    double revenue = 0;      ///< its share of the main chain's blocks
    double revenue_max = 0;  ///< no strategy earns more
};

/// Finds the strategy that earns the largest share of the main chain's blocks in this race
/// (RaceSolver). Doubles the length of the races that it lists until no longer race can add more
/// than a millionth to the share, or 1,024 blocks are reached. That is above a share of the hash
/// rate of about 0.46, if nobody sides with the miner in a tie; at 0.475 a hundred-thousandth is
/// left. Takes milliseconds at a share of 0.4, and half a second near one half.
[[nodiscard]] BestStrategy best_strategy(const RaceOdds& odds);

}  // namespace bezant::sim
