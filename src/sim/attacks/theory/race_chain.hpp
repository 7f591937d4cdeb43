// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <vector>

#include "sim/attacks/theory/lead_odds.hpp"
#include "sim/attacks/theory/mining_strategy.hpp"

namespace bezant::sim {

/// The race of a secret miner as a Markov chain, for strategies that look only at the difference
/// between both sides, not at the length of the race. Then the difference is the whole state. Each
/// new height of the public chain is open until one side has won it, and the chance to win it
/// follows from the difference too. So races of any length count, without a cut.
class RaceChain {
public:
    /// The strategy must give up when it is more than `trail` blocks behind, and at once if it has
    /// no block.
    RaceChain(const MiningStrategy& strategy, std::uint32_t trail, const RaceOdds& odds);

    /// Returns the miner's share of all heights. Takes time cubic in `trail`.
    [[nodiscard]] double revenue() const;

private:
    /// What happens after a state, until the next one.
    struct Step {
        explicit Step(std::size_t states) : open(states), any(states), heights(states) {}

        std::vector<double> open;     ///< chances of the next state, with all heights still open
        std::vector<double> any;      ///< chances of the next state in all cases
        std::vector<double> heights;  ///< new heights that are open in the next state
        double won = 0;               ///< chance that the miner wins all heights that were open
        double new_won = 0;           ///< new heights that the miner wins at once
        double new_lost = 0;          ///< new heights that the others win at once
    };

    [[nodiscard]] Step ahead(bool answered) const;
    [[nodiscard]] Step tie(bool answered) const;
    [[nodiscard]] Step behind(std::size_t blocks) const;
    void fall_behind(Step& step, std::size_t blocks, double chance) const;

    RaceOdds odds_;
    LeadOdds lead_;
    std::size_t trail_;
    std::vector<Step> steps_;  ///< by state
};

}  // namespace bezant::sim
