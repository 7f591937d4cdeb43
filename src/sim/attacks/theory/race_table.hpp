// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/attacks/theory/mining_strategy.hpp"

namespace bezant::sim {

/// How far a table of decisions goes.
struct RaceLimits {
    std::uint32_t theirs_max = 0;  ///< blocks of the others since the fork
    std::uint32_t behind_max = 0;  ///< blocks that the miner is behind
};

/// A strategy as a table. Beyond its limits the miner ends the race as soon as it can: it publishes
/// all if it is ahead, and gives up if it is behind.
class RaceTable final : public MiningStrategy {
public:
    explicit RaceTable(const RaceLimits& limits)
        : limits_(limits),
          actions_((limits.theirs_max + std::size_t{1}) * row_size(), RaceAction::wait) {}

    [[nodiscard]] const RaceLimits& limits() const { return limits_; }
    [[nodiscard]] RaceAction choose(const RaceState& state) const override;
    [[nodiscard]] double revenue(const RaceOdds& odds) const override;

    /// Changes a decision. The state must be within the limits, and the miner at most one block
    /// ahead.
    void set(const RaceState& state, RaceAction action) { actions_[index_of(state)] = action; }

private:
    static constexpr std::size_t forks = 3;

    /// One block ahead, and in a tie, the fork counts too.
    [[nodiscard]] std::size_t row_size() const { return 2 * forks + limits_.behind_max; }
    [[nodiscard]] std::size_t index_of(const RaceState& state) const;

    RaceLimits limits_;
    std::vector<RaceAction> actions_;
};

}  // namespace bezant::sim
