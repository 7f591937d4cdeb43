// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <vector>

#include "core/chain/fact_index.hpp"

namespace bezant {

struct ParticipantState;

/// Returns the last blocks of all branches whose bodies must be fetched: first the best header,
/// then the branches that peers announced, in the order of their ids. Such a branch has at least as
/// much work as the tip, is not connected, and breaks no known rule. A branch with only as much
/// work as the tip is fetched, too, because users want to see it. The best header alone is not
/// enough: its miner may withhold the body, and the next best branch must not wait for that.
[[nodiscard]] std::vector<BlockIndex> wanted_branches(ParticipantState& self);

/// The missing part of a branch, up to body_window_max blocks above its last connected block.
struct BranchGap {
    std::vector<BlockIndex> missing;  ///< blocks without a body, oldest first
    std::size_t waiting = 0;          ///< number of bodies that wait for the missing ones
};

/// Returns the gap of the branch that ends with `last`, which must not be connected. Costs O(log²
/// n) steps to find its start, and one step for each block of the window.
[[nodiscard]] BranchGap gap_of(const ParticipantState& self, BlockIndex last);

}  // namespace bezant
