// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/mining_strategy.hpp"

#include "sim/attacks/theory/race_chain.hpp"

namespace bezant::sim {

RaceAction SelfishStrategy::choose(const RaceState& state) const {
    const auto& [ours, theirs, fork] = state;
    if (theirs > ours)
        return ours == 0 || theirs - ours > stubborn_.trail ? RaceAction::adopt : RaceAction::wait;
    const bool is_close = theirs > 0 && ours == theirs + 1;
    const bool is_stubborn = fork == RaceFork::relevant ? stubborn_.in_lead : stubborn_.in_tie;
    if (is_close && !is_stubborn) return RaceAction::overtake;
    return fork == RaceFork::relevant ? RaceAction::match : RaceAction::wait;
}

double SelfishStrategy::revenue(const RaceOdds& odds) const {
    return RaceChain{*this, stubborn_.trail, odds}.revenue();
}

}  // namespace bezant::sim
