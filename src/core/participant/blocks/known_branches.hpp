// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <span>

#include "core/chain/block_tree.hpp"
#include "core/chain/fact_index.hpp"
#include "core/participant/limits.hpp"

namespace bezant {

/// The blocks that a peer has, as the tips of a few branches. A peer that has a block has all its
/// ancestors.
class KnownBranches {
public:
    /// Adds a block and all its ancestors. If there are too many branches, the one with least work
    /// is forgotten.
    void add(BlockIndex block, const BlockTree& blocks);

    /// Whether the block is on one of the branches. False for blocks on a forgotten branch.
    [[nodiscard]] bool contains(BlockIndex block, const BlockTree& blocks) const;

    /// Returns the highest block that a branch shares with the chain from genesis to `tip`; genesis
    /// if no branch is known.
    [[nodiscard]] BlockIndex last_shared(BlockIndex tip, const BlockTree& blocks) const;

    [[nodiscard]] std::span<const BlockIndex> tips() const { return {tips_.data(), count_}; }

private:
    std::array<BlockIndex, branches_per_peer_max> tips_{};
    std::size_t count_ = 0;
};

}  // namespace bezant
