// SPDX-License-Identifier: Apache-2.0
#include "core/participant/blocks/known_branches.hpp"

#include <algorithm>

namespace bezant {

void KnownBranches::add(BlockIndex block, const BlockTree& blocks) {
    if (contains(block, blocks)) return;
    const auto begin = tips_.begin();
    const auto grown =
        std::remove_if(begin, begin + static_cast<std::ptrdiff_t>(count_),
                       [&](BlockIndex tip) { return blocks.is_ancestor(tip, block); });
    count_ = static_cast<std::size_t>(grown - begin);
    if (count_ < tips_.size()) {
        tips_[count_++] = block;
        return;
    }
    const auto least = std::ranges::min_element(
        tips_, {}, [&](BlockIndex tip) -> const Uint256& { return blocks[tip].work; });
    *least = block;
}

bool KnownBranches::contains(BlockIndex block, const BlockTree& blocks) const {
    return std::ranges::any_of(tips(),
                               [&](BlockIndex tip) { return blocks.is_ancestor(block, tip); });
}

BlockIndex KnownBranches::last_shared(BlockIndex tip, const BlockTree& blocks) const {
    BlockIndex highest = genesis_index;
    // The newest branch comes first, so that old stale ones need no search.
    for (std::size_t i = count_; i-- > 0;) {
        const BlockIndex branch = tips_[i];
        if (blocks.height_of(branch) <= blocks.height_of(highest)) continue;
        const BlockIndex shared = blocks.fork_point(branch, tip);
        if (blocks.height_of(shared) > blocks.height_of(highest)) highest = shared;
    }
    return highest;
}

}  // namespace bezant
