// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/base/random.hpp"
#include "sim/attacks/theory/odds.hpp"
#include "sim/attacks/theory/race_state.hpp"

namespace bezant::sim {

/// The races of a secret miner in a network without delays, played block by block: the process
/// that RaceSolver solves.
class IdealRace {
public:
    /// Begins after the first block.
    IdealRace(const RaceOdds& odds, std::uint64_t seed);

    [[nodiscard]] const RaceStanding& standing() const { return standing_; }
    /// Takes the action, which must be possible, and goes on until the next block is found.
    void act(RaceAction action);

private:
    void find_block();
    /// Settles so many blocks of the secret miner, in place of all of the others.
    void win(std::uint32_t blocks);
    [[nodiscard]] bool happens(double chance);

    RaceOdds odds_;
    Random random_;
    RaceStanding standing_;
};

}  // namespace bezant::sim
