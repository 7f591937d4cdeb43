// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "sim/summary.hpp"

namespace bezant::sim {

class World;

/// What a theory assumes of a run. All theories also assume that no fault strikes but the attack's.
struct Assumptions {
    bool steady_hash_rates = true;
    bool first_seen_rule = true;  ///< the longest chain wins, and in a tie the one seen first
    bool no_delays = true;
};

/// How long blocks took to spread, beside the mean time between them.
struct SpreadTime {
    double seconds = 0;
    double block_interval_seconds = 0;

    /// Whether an honest miner's revenue may differ from its share of the hash rate by more than a
    /// quarter of a percentage point.
    [[nodiscard]] bool favours_large_miners() const {
        return seconds > 0.01 * block_interval_seconds;
    }
    /// Whether a theory without delays may be wrong by a percentage point or more.
    [[nodiscard]] bool is_long() const { return seconds > 0.02 * block_interval_seconds; }
    /// Returns "blocks took 1.2 s to spread, 10 % of the time between them".
    [[nodiscard]] std::string text() const;
};

/// Measures the median time until a recent block of an honest miner has reached the last
/// participant. Arrivals after the next block was found do not count, because a tie or a partition
/// may have held them up. Takes time linear in the number of blocks.
[[nodiscard]] SpreadTime spread_time_of(const World& world);

/// Whether rival branches of equal length often differed in work, as they do if the target changes
/// with each block. Takes time linear in the number of blocks.
[[nodiscard]] bool did_work_decide_ties(const World& world);

/// Returns "it assumes …, but …" for the first assumption that did not hold in a run. The sentence
/// is empty if all held.
[[nodiscard]] Sentence broken_assumption(const World& world, const Assumptions& assumptions);
/// Returns the same for the assumption that there are no delays.
[[nodiscard]] Sentence broken_assumption(const SpreadTime& spread);

/// Removes all theory from an outcome, and ends its detail with the reason.
void withhold_theory(AttackOutcome& outcome, Sentence broken);

/// Ends the detail of an outcome with what theory says, or withholds that if `broken` is not empty.
void state_theory(AttackOutcome& outcome, Sentence broken, std::string_view claim = {});

/// The broken assumption of all attacks that pay.
inline constexpr std::string_view attacker_without_coin =
    "it assumes that the attacker has a coin to pay with";

}  // namespace bezant::sim
