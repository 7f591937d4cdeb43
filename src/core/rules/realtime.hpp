// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/base/time.hpp"
#include "core/ledger/parameters.hpp"

namespace bezant {

// The schedule `realtime`: ASERT that leaves pauses out, with a target that eases while a block is
// overdue. docs/spec/rules.md specifies it, and docs/design/consensus.md has the reasons. A block's
// gap is the number of seconds from its parent's time to its own. The schedule `bounded` shares the
// state, of which it uses only the lag, and the defaults.

/// What the schedule remembers of a chain. It follows from the gaps alone.
struct RealtimeState {
    std::int64_t lag = 0;  ///< seconds that the chain is behind its schedule
    /// Further lag from consecutive slow blocks. A trial decides whether it stays.
    std::int64_t provisional_lag = 0;
    std::int64_t slow_blocks = 0;   ///< consecutive ones at the end of the chain
    std::int64_t doublings = 0;     ///< of their targets, not yet in the provisional lag
    std::int64_t trial_blocks = 0;  ///< since the last slow block
    std::int64_t trial_seconds = 0;

    friend bool operator==(const RealtimeState&, const RealtimeState&) = default;
};

/// The default half life of this schedule, in block intervals.
inline constexpr std::uint32_t realtime_half_life_blocks = 24;

/// The future limit that suits this schedule: six block intervals, but from 15 to 7,200 seconds.
[[nodiscard]] std::uint32_t realtime_future_seconds(std::uint32_t block_interval_seconds);

/// The gap at which the target doubles for the first time. It doubles again with each further block
/// interval.
[[nodiscard]] std::int64_t overdue_gap(const Parameters& parameters);

/// Returns the state after one more block. A negative gap, which no valid block has, counts as 0.
[[nodiscard]] RealtimeState state_after(RealtimeState state, std::int64_t gap,
                                        const Parameters& parameters);

/// Returns the easiest target that the next block may have with this gap.
[[nodiscard]] CompactTarget realtime_target(const RealtimeState& state, std::int64_t gap,
                                            const Parameters& parameters);

/// Returns how long a miner may work on one block template: `usual`, or less if the schedule
/// needs true gaps.
[[nodiscard]] Duration template_age_max(Duration usual, const Parameters& parameters);

}  // namespace bezant
