// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "sim/attacks/theory/odds.hpp"
#include "sim/attacks/theory/race_state.hpp"

namespace bezant::sim {

/// The strategy of a secret miner: a pure function of the state of the race. While the miner is two
/// or more blocks ahead, every strategy matches each block of the others: that risks nothing.
class MiningStrategy {
public:
    MiningStrategy() = default;
    MiningStrategy(const MiningStrategy&) = delete;
    MiningStrategy& operator=(const MiningStrategy&) = delete;
    virtual ~MiningStrategy() = default;

    /// Returns what to do when a block was found. The action must be possible in this state.
    [[nodiscard]] virtual RaceAction choose(const RaceState& state) const = 0;

    /// Returns the share of the main chain's blocks that the strategy earns in the long run, if
    /// messages take no time. Races may be of any length. The error is below 1e-9 for a share of
    /// the hash rate up to 0.499.
    [[nodiscard]] virtual double revenue(const RaceOdds& odds) const = 0;
};

/// Selfish mining (Eyal & Sirer 2014, algorithm 1) and its stubborn variants (Nayak, Kumar, Miller,
/// Shi 2016, section 4).
class SelfishStrategy final : public MiningStrategy {
public:
    struct Stubborn {
        /// When the others have come within one block, the miner does not end the race by
        /// publishing all blocks. It publishes as many as they have.
        bool in_lead = false;
        /// When the miner gets ahead by one block out of a tie, it does not end the race, but keeps
        /// the block secret.
        bool in_tie = false;
        /// The miner gives up its own branch only when it is more than this many blocks behind.
        std::uint32_t trail = 0;
    };
    explicit SelfishStrategy(Stubborn stubborn) : stubborn_(stubborn) {}

    [[nodiscard]] RaceAction choose(const RaceState& state) const override;
    [[nodiscard]] double revenue(const RaceOdds& odds) const override;

private:
    Stubborn stubborn_;
};

}  // namespace bezant::sim
