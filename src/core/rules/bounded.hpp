// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/ledger/parameters.hpp"

namespace bezant {

// The schedule `bounded`: ASERT with a floor, in which one gap counts only up to a limit. A block's
// own time never changes its target. docs/spec/rules.md specifies it, and docs/design/consensus.md
// has its invariants with their argument.

/// The difficulty falls to the first one divided by this at most.
inline constexpr std::uint32_t bounded_easing_max = 16;

/// Returns the easiest target of a network with this first target.
[[nodiscard]] CompactTarget bounded_target_limit(CompactTarget first);

/// A longer gap between two blocks counts as so many seconds: six intervals after the future limit.
[[nodiscard]] std::int64_t counted_gap_max(const Parameters& parameters);

/// Returns the seconds that a chain is behind its schedule after one more block. A negative gap,
/// which no valid block has, counts as 0.
[[nodiscard]] std::int64_t bounded_lag_after(std::int64_t lag, std::int64_t gap,
                                             const Parameters& parameters);

}  // namespace bezant
