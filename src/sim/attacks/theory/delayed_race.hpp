// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/observer.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

class World;

/// What delays do to the race between a secret branch and the public chain. All numbers are in
/// blocks that are expected in the time of a delay.
struct RaceDelays {
    /// Blocks of the others until a unit of their hash rate mines on a new block of theirs. Until
    /// then its work does not make the public chain longer.
    double others = 0;
    /// Blocks of the public chain that count against the attacker without confirming the payment:
    /// those that it has not heard of when it begins its branch, and those found before the payment
    /// arrives, before the victim sees the last confirmation, and before the branch arrives.
    double public_lead = 0;
    /// Blocks of the attacker until the victim sees the last confirmation.
    double secret_lead = 0;
};

/// The two sides of a double spend.
struct Opponents {
    ParticipantId attacker = 0;
    ParticipantId victim = 0;
};

/// Measures the delays in a run, by the blocks that others than the attacker have found. Payments
/// and the secret branch are taken to travel as fast as these blocks. Takes time linear in the
/// number of blocks times that of participants.
[[nodiscard]] RaceDelays delays_of(const World& world, const Opponents& opponents);

/// Returns the chance of double_spend_odds with these delays. Without any, it is the same.
[[nodiscard]] double double_spend_odds(PartsPerMillion share, std::uint32_t confirmations,
                                       const RaceDelays& delays);

}  // namespace bezant::sim
