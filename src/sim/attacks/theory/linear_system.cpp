// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/linear_system.hpp"

#include <cstddef>

namespace bezant::sim {

namespace {

/// Adds `factor` times one row to another.
void add_row(std::vector<double>& to, const std::vector<double>& from, double factor) {
    for (std::size_t i = 0; i < to.size(); ++i) to[i] += factor * from[i];
}

}  // namespace

// Takes one state after the other out of all rows: what it leads to is put in its place. All terms
// are positive, so nothing cancels.
std::vector<std::vector<double>> solve_returns(std::vector<std::vector<double>> chances,
                                               std::vector<std::vector<double>> rewards) {
    for (std::size_t out = 0; out < chances.size(); ++out) {
        const double visits = 1 / (1 - chances[out][out]);
        chances[out][out] = 0;
        for (double& chance : chances[out]) chance *= visits;
        for (double& reward : rewards[out]) reward *= visits;
        for (std::size_t row = 0; row < chances.size(); ++row) {
            const double chance = chances[row][out];
            if (row == out || chance == 0) continue;
            chances[row][out] = 0;
            add_row(chances[row], chances[out], chance);
            add_row(rewards[row], rewards[out], chance);
        }
    }
    return rewards;
}

}  // namespace bezant::sim
