// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

namespace bezant::sim {

/// Who found the last block of a race. This decides whether there can be a tie.
enum class RaceFork : std::uint8_t {
    irrelevant,  ///< the secret miner
    relevant,    ///< the others; miners that receive the secret block in time may mine on it
    active,      ///< there is a tie, and some of the others mine on the secret miner's block
};

/// The state of a race between a secret miner and all others: how many blocks each side has since
/// the fork.
struct RaceState {
    std::uint32_t ours = 0;  ///< of the secret miner
    std::uint32_t theirs = 0;
    RaceFork fork = RaceFork::irrelevant;

    friend bool operator==(const RaceState&, const RaceState&) = default;
};

/// The actions of a secret miner (Sapirshtein, Sompolinsky, Zohar 2016, section 3).
enum class RaceAction : std::uint8_t {
    adopt,  ///< drop its blocks and mine on theirs; possible if they have more
    /// Publish one block more than they have, so theirs become stale; possible if it has more.
    overtake,
    /// Publish as many as they have, which is a tie; possible if the fork is relevant and it has as
    /// many.
    match,
    wait,  ///< mine on its own branch, and publish nothing
};

/// Returns the fork after a new block, which the others or the secret miner have found.
[[nodiscard]] constexpr RaceFork fork_after_block(RaceFork fork, bool is_theirs) {
    if (is_theirs) return RaceFork::relevant;
    return fork == RaceFork::active ? fork : RaceFork::irrelevant;
}

/// Returns the fork after an action of the secret miner.
[[nodiscard]] constexpr RaceFork fork_after_action(RaceFork fork, RaceAction action) {
    if (action == RaceAction::wait) return fork;
    return action == RaceAction::match ? RaceFork::active : RaceFork::irrelevant;
}

/// Whether a secret miner can take this action in this state.
[[nodiscard]] constexpr bool is_possible(RaceAction action, const RaceState& state) {
    const auto& [ours, theirs, fork] = state;
    if (action == RaceAction::adopt) return theirs > ours;
    if (action == RaceAction::overtake) return ours > theirs;
    return action == RaceAction::wait ||
           (fork == RaceFork::relevant && theirs > 0 && ours >= theirs);
}

/// A race, and what the races before it have settled.
struct RaceStanding {
    RaceState state;
    std::uint32_t settled = 0;  ///< the height of the fork: blocks that both sides have
    std::uint32_t won = 0;      ///< how many of these the secret miner has found
};

}  // namespace bezant::sim
