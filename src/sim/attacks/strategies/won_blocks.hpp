// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

namespace bezant::sim {

/// Counts the blocks of one miner in chains. Blocks have numbers, and the genesis block has 0.
class WonBlocks {
public:
    /// Returns how many blocks of the chain that ends with `last` are the miner's. Both functions
    /// take the number of a block, and are asked once about each.
    template <class ParentOf, class IsOwn>
    std::uint32_t up_to(std::uint32_t last, const ParentOf& parent_of, const IsOwn& is_own) {
        if (last >= counts_.size()) counts_.resize(last + std::size_t{1}, uncounted);
        std::vector<std::uint32_t> path;
        for (; counts_[last] == uncounted; last = parent_of(last)) path.push_back(last);
        std::uint32_t count = counts_[last];
        for (; !path.empty(); path.pop_back())
            counts_[path.back()] = count += is_own(path.back()) ? 1U : 0U;
        return count;
    }

private:
    static constexpr std::uint32_t uncounted = UINT32_MAX;

    std::vector<std::uint32_t> counts_{0};  ///< by block; a parent has a lower number
};

}  // namespace bezant::sim
