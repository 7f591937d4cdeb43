// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <vector>

#include "core/chain/block_tree.hpp"

namespace bezant::sim {

/// Returns the blocks of the branch that ends with `last`, from the fork with `other` on, oldest
/// first.
[[nodiscard]] inline std::vector<BlockIndex> branch_to(BlockIndex last, BlockIndex other,
                                                       const BlockTree& blocks) {
    const BlockIndex fork = blocks.fork_point(last, other);
    std::vector<BlockIndex> branch;
    for (BlockIndex block = last; block != fork; block = blocks[block].parent)
        branch.push_back(block);
    std::ranges::reverse(branch);
    return branch;
}

}  // namespace bezant::sim
