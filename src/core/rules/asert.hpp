// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "core/ledger/target.hpp"

namespace bezant {

/// The distance of a chain's latest block from the anchor block, which ASERT starts from.
struct AsertPosition {
    std::int64_t time_delta = 0;     ///< seconds from the anchor's parent to the latest block
    std::uint32_t height_delta = 0;  ///< blocks from the anchor to the latest block
};

/// The constants of ASERT on one network.
struct AsertRule {
    CompactTarget anchor;             ///< canonical target of the anchor block
    CompactTarget limit;              ///< canonical easiest target
    std::uint32_t ideal_seconds = 0;  ///< planned time from block to block
    /// The target doubles for each such delay against the schedule. Must not be zero.
    std::uint32_t half_life_seconds = 0;
};

/// The target of the next block by aserti3-2d: anchor * 2^((time_delta - ideal * (height_delta +
/// 1)) / half_life), between 1 and the limit. Computed in integers, with a cubic approximation of
/// 2^x whose error is below 0.013 %. No position overflows. Source: Bitcoin Cash upgrade
/// specification 2020-11-15, "ASERT difficulty adjustment algorithm (aserti3-2d)".
[[nodiscard]] CompactTarget asert_target(const AsertRule& rule, const AsertPosition& position);

}  // namespace bezant
