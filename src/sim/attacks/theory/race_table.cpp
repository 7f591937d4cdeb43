// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/race_table.hpp"

#include "sim/attacks/theory/race_solver.hpp"

namespace bezant::sim {

std::size_t RaceTable::index_of(const RaceState& state) const {
    const std::size_t row = state.theirs * row_size();
    const auto fork = static_cast<std::size_t>(state.fork);
    if (state.ours > state.theirs) return row + fork;
    if (state.ours == state.theirs) return row + forks + fork;
    return row + 2 * forks + (state.theirs - state.ours - 1);
}

RaceAction RaceTable::choose(const RaceState& state) const {
    const auto& [ours, theirs, fork] = state;
    const bool is_safe = ours > theirs + 1;
    const bool is_listed = theirs <= limits_.theirs_max && theirs <= ours + limits_.behind_max;
    if (!is_safe && is_listed) return actions_[index_of(state)];
    if (!is_safe && ours != theirs) return ours > theirs ? RaceAction::overtake : RaceAction::adopt;
    return fork == RaceFork::relevant ? RaceAction::match : RaceAction::wait;
}

double RaceTable::revenue(const RaceOdds& odds) const {
    return RaceSolver{odds, limits_, RaceSolver::Beyond::ends}.revenue_of(*this);
}

}  // namespace bezant::sim
