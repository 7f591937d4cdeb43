// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/container/deque.hpp>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <optional>
#include <vector>

#include "core/base/uint256.hpp"
#include "core/chain/fact_index.hpp"
#include "core/ledger/block.hpp"

namespace bezant {

/// The work that the header's target asks for, whether its hash meets the target or not. Zero if
/// the target is malformed, since the tree also holds headers that were not checked.
[[nodiscard]] Uint256 claimed_work(const BlockHeader& header);

/// A header and its links to other headers of the tree.
struct BlockNode {
    BlockHeader header;
    BlockHash hash;
    BlockIndex parent = no_block;  ///< no_block for genesis
    /// An ancestor further back, so that any ancestor is O(log n) steps away. Genesis skips to
    /// itself.
    BlockIndex skip = no_block;
    BlockIndex first_child = no_block;   ///< the child that was added last
    BlockIndex next_sibling = no_block;  ///< the parent's child that was added before this one
    Height height{};
    Uint256 work{};  ///< sum of claimed_work from genesis to this block
};

/// All known headers as a tree whose root is the genesis block. References to nodes stay valid.
class BlockTree {
public:
    /// So many ancestors of its tip does a locator name without a gap.
    static constexpr std::size_t locator_single_steps = 10;

    explicit BlockTree(const BlockHeader& genesis);

    /// Adds the header if it is new, and returns its index; nothing if its parent is unknown. O(1).
    std::optional<BlockIndex> add(const BlockHeader& header);

    [[nodiscard]] std::optional<BlockIndex> find(const BlockHash& hash) const;
    [[nodiscard]] const BlockNode& operator[](BlockIndex block) const {
        return nodes_[block.value];
    }
    /// The block's height, from an array that is small enough to stay in the processor's cache.
    [[nodiscard]] Height height_of(BlockIndex block) const { return heights_[block.value]; }
    [[nodiscard]] std::size_t size() const { return nodes_.size(); }

    /// Makes the chain that ends in this block the trunk. Ancestors of a block on the trunk are
    /// found in O(1), and those of a block close to it nearly as fast. Answers do not depend on it.
    /// Linear in the number of blocks by which the trunk changes. (With 10,000 blocks, `ancestor`
    /// takes 7 ns instead of 260 ns: bench/chain_bench.)
    void set_trunk(BlockIndex tip);
    [[nodiscard]] BlockIndex trunk_tip() const { return trunk_.back(); }

    /// The block's ancestor at this height, or the block itself at its own height. The height must
    /// not be above the block's. O(log n).
    [[nodiscard]] BlockIndex ancestor(BlockIndex block, Height height) const;
    /// Whether `earlier` is an ancestor of `block`, or `block` itself. O(log n).
    [[nodiscard]] bool is_ancestor(BlockIndex earlier, BlockIndex block) const {
        const Height height = height_of(earlier);
        if (height > height_of(block)) return false;
        return (is_on_trunk(block, height_of(block)) ? trunk_[height.value]
                                                     : ancestor(block, height)) == earlier;
    }
    /// The last block that two branches share. O(log n).
    [[nodiscard]] BlockIndex fork_point(BlockIndex left, BlockIndex right) const;
    /// Blocks of a chain by which a peer finds the last block that it shares: the tip, then
    /// ancestors in steps that double after the tenth, and genesis. At most about 10 + log2(height)
    /// blocks.
    [[nodiscard]] std::vector<BlockIndex> locator(BlockIndex tip) const;

private:
    BlockIndex append(const BlockHeader& header, const BlockHash& hash, BlockIndex parent);
    [[nodiscard]] BlockIndex skip_of_child(BlockIndex parent) const;

    [[nodiscard]] bool is_on_trunk(BlockIndex block, Height height) const {
        return height.value < trunk_.size() && trunk_[height.value] == block;
    }

    boost::container::deque<BlockNode, void,
                            boost::container::deque_options_t<boost::container::block_size<256>>>
        nodes_;
    std::vector<Height> heights_{Height{}};         ///< by block
    std::vector<BlockIndex> trunk_{genesis_index};  ///< by height
    boost::unordered_flat_map<BlockHash, BlockIndex, DigestHasher> by_hash_;
};

}  // namespace bezant
