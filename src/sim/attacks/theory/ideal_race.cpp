// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/ideal_race.hpp"

#include "core/base/check.hpp"

namespace bezant::sim {

IdealRace::IdealRace(const RaceOdds& odds, std::uint64_t seed)
    : odds_(odds), random_(Random{seed}.stream("race")) {
    find_block();
}

void IdealRace::act(RaceAction action) {
    RaceState& state = standing_.state;
    CHECK(is_possible(action, state), "the caller has checked the action");
    if (action == RaceAction::adopt) {
        standing_.settled += state.theirs;
        state = {};
    } else if (action == RaceAction::overtake) {
        win(state.theirs + 1);
    }
    state.fork = fork_after_action(state.fork, action);
    find_block();
}

void IdealRace::find_block() {
    RaceState& state = standing_.state;
    const bool is_theirs = !happens(odds_.share);
    if (is_theirs && state.fork == RaceFork::active && happens(odds_.tie_share)) win(state.theirs);
    ++(is_theirs ? state.theirs : state.ours);
    state.fork = fork_after_block(state.fork, is_theirs);
}

void IdealRace::win(std::uint32_t blocks) {
    standing_.settled += blocks;
    standing_.won += blocks;
    standing_.state.ours -= blocks;
    standing_.state.theirs = 0;
}

bool IdealRace::happens(double chance) {
    return static_cast<double>(random_.next() >> 11U) * 0x1p-53 < chance;
}

}  // namespace bezant::sim
