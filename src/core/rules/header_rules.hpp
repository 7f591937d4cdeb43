// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/ledger/parameters.hpp"
#include "core/rules/realtime.hpp"
#include "core/rules/reason.hpp"

namespace bezant {

/// What the rules need to know of a block's ancestors, besides the coins.
struct ParentContext {
    Height height;           ///< of the parent
    std::uint32_t time = 0;  ///< of the parent
    /// The median of the times of the parent and of up to ten blocks before it.
    std::uint32_t median_time_past = 0;
    CompactTarget target{};  ///< of the parent
    /// The time of the ancestor at the height `period_start`; only the schedule `retarget` has it.
    std::uint32_t period_time = 0;
    RealtimeState realtime{};  ///< only a schedule that counts gaps has it
};

/// The height of the first block of the period in which a block of this height lies, with the
/// schedule `retarget`. A period has half life / block interval blocks, and at least two.
[[nodiscard]] Height period_start(Height height, const Parameters& parameters);

/// A block's time must be above the median of this many blocks before it, so that no single miner
/// can set the clock back. The rule is Bitcoin's.
inline constexpr std::size_t median_time_blocks = 11;

/// The target that a child of this parent must have unless it is overdue (docs/spec/rules.md).
[[nodiscard]] CompactTarget next_target(const ParentContext& parent, const Parameters& parameters);

/// The easiest target that a child with this time may have. Only with the schedule `realtime` can
/// it differ from next_target.
[[nodiscard]] CompactTarget easiest_target(const ParentContext& parent, std::uint32_t time,
                                           const Parameters& parameters);

/// The earliest time that a child of this parent may have.
[[nodiscard]] std::int64_t earliest_time(const ParentContext& parent, const Parameters& parameters);

/// The latest time that a block may have for a participant whose clock shows `now`.
[[nodiscard]] inline std::int64_t latest_time(Time now, const Parameters& parameters) {
    return unix_seconds(now) + parameters.future_seconds_max;
}

/// The median of the times of a block and of up to ten ancestors, which may be in any order. There
/// must be at least one. Of an even number, the later of the middle two is taken.
[[nodiscard]] std::uint32_t median_time(std::span<const std::uint32_t> times);

/// Checks the rules that need only the header: version, form of the target, and the proof of work.
/// The target may not be easier than the network's limit (wrong_target), so that a header with an
/// unknown parent costs work, too.
[[nodiscard]] Result<void, Rejection> check_header_work(const BlockHeader& header,
                                                        const Parameters& parameters);

/// Checks all rules of a header but the clock's: those of check_header_work, then the target that
/// the parent prescribes, and the earliest time.
[[nodiscard]] Result<void, Rejection> check_header(const BlockHeader& header,
                                                   const ParentContext& parent,
                                                   const Parameters& parameters);

/// Checks that a header's time is not too far ahead of the participant's clock. A block that is
/// refused for this may be valid later.
[[nodiscard]] Result<void, Rejection> check_header_clock(const BlockHeader& header, Time now,
                                                         const Parameters& parameters);

}  // namespace bezant
