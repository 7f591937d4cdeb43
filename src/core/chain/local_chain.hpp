// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/chain/archive.hpp"
#include "core/chain/fork_choice.hpp"
#include "core/chain/tables/index_set.hpp"

namespace bezant {

/// How a participant's tip moved: back along one branch, then forward along another.
struct TipChange {
    BlockIndex from = no_block;
    BlockIndex to = no_block;
    std::vector<BlockIndex> disconnected;  ///< newest first
    std::vector<BlockIndex> connected;     ///< oldest first
    /// Blocks that waited for the one that arrived, and then were found to break a rule
    /// (LocalChain::violation says which), parents first.
    std::vector<BlockIndex> refused;
    /// Stale blocks among the one that arrived and those that waited for it: they are valid, and
    /// not on the best chain. Parents first.
    std::vector<BlockIndex> left_stale{};

    [[nodiscard]] bool moved() const { return from != to; }
};

/// The headers and bodies that one participant has received, by index into the archive, and the tip
/// that it follows. Memory: a few hundred bytes, and less than three bits a block.
class LocalChain {
public:
    /// Knows only the genesis block. The archive and the rule must outlive the object.
    explicit LocalChain(Archive& archive, const ForkChoice& choice = MostWorkFirstSeen::instance());

    /// The connected block that the rule prefers. By the usual rule, this is the one with most
    /// work; among equals, the one that was connected first; and among those that were connected at
    /// once, the one whose body arrived first.
    [[nodiscard]] BlockIndex tip() const { return tip_; }
    [[nodiscard]] Height height() const { return archive_.blocks()[tip_].height; }
    /// The header with most work among those that were not found to break a rule; among equals, the
    /// one seen first.
    [[nodiscard]] BlockIndex best_header() const { return best_header_; }

    [[nodiscard]] bool has_header(BlockIndex block) const { return headers_.contains(block.value); }
    [[nodiscard]] bool has_body(BlockIndex block) const { return bodies_.contains(block.value); }
    /// Whether the bodies of the block and of all its ancestors have arrived and are valid.
    [[nodiscard]] bool is_connected(BlockIndex block) const {
        return connected_.contains(block.value);
    }

    /// Whether the block is the tip or its ancestor. O(log n).
    [[nodiscard]] bool is_on_best_chain(BlockIndex block) const {
        return archive_.blocks().is_ancestor(block, tip_);
    }
    /// The block of the best chain at this height, which must not be above the tip's. O(log n).
    [[nodiscard]] BlockIndex block_at(Height height) const {
        return archive_.blocks().ancestor(tip_, height);
    }
    /// The number of confirmations that the block gives: 1 for the tip, one more for each block
    /// below it, and 0 for a block that is not on the best chain.
    [[nodiscard]] std::uint32_t confirmations(BlockIndex block) const;

    /// The rule that this participant found the block or one of its ancestors to break. Nothing if
    /// it found none, or does not know the header.
    [[nodiscard]] std::optional<Rejection> violation(BlockIndex block) const;

    /// Adds a received header, and returns whether it is new. Refuses a header whose parent's
    /// header this participant lacks (unknown_parent), and one that breaks a rule. A header that is
    /// too far ahead of `now` (time_too_late) is not remembered, since it may be valid later.
    Result<bool, Rejection> accept_header(BlockIndex block, Time now);

    /// Adds a received body, connects it and those that waited for it, and moves to the best tip.
    /// The archive must have the body, and the header must have been accepted. Bodies may arrive in
    /// any order, and more than once. A block that breaks a rule is refused, and neither it nor a
    /// descendant is requested again.
    Result<TipChange, Rejection> accept_body(BlockIndex block);

    /// The blocks up to the best header whose bodies this participant lacks, oldest first: at most
    /// `count_max`, and none for which `skip(block)` is true. Costs O(log n) steps to find the
    /// first, and one step for each block after it until `count_max` are found.
    [[nodiscard]] std::vector<BlockIndex> missing_bodies(
        std::size_t count_max, const std::function<bool(BlockIndex)>& skip = {}) const;

    // A user's choice (core/chain/local_chain_aside.cpp). Each change is linear in the headers.

    /// Follows this connected block and its descendants no longer. They stay valid. The block must
    /// not be genesis.
    [[nodiscard]] TipChange set_aside(BlockIndex block);
    /// Undoes `set_aside` for this block, its ancestors and its descendants.
    [[nodiscard]] TipChange reconsider(BlockIndex block);
    /// Makes a connected block the tip and the best header, whatever its work. For signed networks.
    [[nodiscard]] TipChange move_to(BlockIndex block);
    /// Restores a tip, and the result of `blocks_set_aside`.
    void resume(BlockIndex tip, std::vector<BlockIndex> set_aside);
    [[nodiscard]] const std::vector<BlockIndex>& blocks_set_aside() const { return set_aside_; }
    /// Whether the block or one of its ancestors is set aside.
    [[nodiscard]] bool is_set_aside(BlockIndex block) const {
        return std::ranges::any_of(set_aside_, [&](BlockIndex first) {
            return archive_.blocks().is_ancestor(first, block);
        });
    }
    /// The height of the tip, or of a higher one that it has replaced.
    [[nodiscard]] Height greatest_height() const { return std::max(height(), height_left_); }

    /// Bytes of the bodies that wait for an ancestor's body.
    [[nodiscard]] std::size_t waiting_bytes() const { return waiting_bytes_; }
    /// Number of the bodies that wait for an ancestor's body.
    [[nodiscard]] std::size_t waiting_count() const { return waiting_.size(); }
    /// Forgets waiting bodies up to this height, except for those of the best header's ancestors.
    /// If their branch becomes the best one, they are missing again.
    void forget_waiting(Height height);
    /// Marks the blocks whose bodies wait for an ancestor's body.
    void hold_facts(HeldFacts& held) const;

    /// The coin as it is after the tip.
    [[nodiscard]] CoinLookup coin(CoinIndex coin) const {
        return archive_.coins().at(coin, tip_, archive_.blocks());
    }

    /// Bytes of memory that this object takes.
    [[nodiscard]] std::size_t memory_bytes() const;

private:
    /// A block that breaks a rule, or one of whose ancestors does.
    struct Invalid {
        BlockIndex block;
        BlockIndex culprit;  ///< the block that breaks the rule
    };

    /// A body that waits for an ancestor's body.
    struct Waiting {
        BlockIndex block;
        std::size_t bytes = 0;
    };

    [[nodiscard]] const BlockNode& node(BlockIndex block) const { return archive_.blocks()[block]; }
    [[nodiscard]] const Invalid* find_invalid(BlockIndex block) const;
    void remember_invalid(BlockIndex block, BlockIndex culprit);
    void remember_header(BlockIndex block);
    void prune_contenders();
    void choose_best_header();

    void connect_waiting_from(BlockIndex block, TipChange& change);
    void refuse(BlockIndex block);
    void choose_tip();
    void forget_connected_waiting();
    [[nodiscard]] TipChange choose_anew(BlockIndex start);
    void gather_contenders();
    void fill_branches(TipChange& change) const;
    [[nodiscard]] Height first_unconnected_height() const;

    Archive& archive_;
    const ForkChoice& choice_;
    BlockIndex tip_ = genesis_index;
    BlockIndex best_header_ = genesis_index;
    IndexSet headers_;
    IndexSet bodies_;
    IndexSet connected_;
    std::vector<Waiting> waiting_;  ///< in the order of arrival
    std::size_t waiting_bytes_ = 0;
    std::vector<Invalid> invalid_;  ///< sorted by block
    /// Headers that may become the best one, in the order of arrival: those with at least as much
    /// work as the tip had at the last pruning. The tip is among them and valid, so whichever turn
    /// out to be invalid, one remains.
    std::vector<BlockIndex> contenders_;
    std::size_t contenders_until_pruning_ = 0;
    std::vector<BlockIndex> set_aside_;
    Height height_left_;  ///< the greatest that the tip had before it moved
};

}  // namespace bezant
