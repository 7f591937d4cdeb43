// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <deque>
#include <ranges>
#include <utility>
#include <vector>

#include "core/base/result.hpp"
#include "core/chain/block_tree.hpp"
#include "core/chain/fact_index.hpp"
#include "core/rules/reason.hpp"

namespace bezant {

/// Verdicts on blocks. Each is worked out once, after those on all ancestors. The genesis block is
/// valid by definition. Pointers to rejections stay valid.
class ViolationTable {
public:
    ViolationTable() { mark_valid(genesis_index); }

    /// The rejection of this block, or nullptr if it is valid. `judge(block)` returns a
    /// Result<void, Rejection>. It is called at most once for each block, for parents before their
    /// children, and only if all ancestors are valid.
    template <class Judge>
    const Rejection* violation(BlockIndex block, const BlockTree& blocks, const Judge& judge) {
        std::vector<BlockIndex> unchecked;
        for (BlockIndex next = block; !has_verdict(next); next = blocks[next].parent)
            unchecked.push_back(next);
        for (const BlockIndex next : unchecked | std::views::reverse) {
            const BlockIndex parent = blocks[next].parent;
            if (known_violation(parent) != nullptr) {
                inherit_violation(next, parent, blocks[parent].hash);
            } else if (Result<void, Rejection> verdict = judge(next); verdict) {
                mark_valid(next);
            } else {
                mark_invalid(next, std::move(verdict).error());
            }
        }
        return known_violation(block);
    }

    /// Whether the block has a verdict.
    [[nodiscard]] bool has_verdict(BlockIndex block) const {
        return block.value < verdicts_.size() && verdicts_[block.value] != no_verdict;
    }

    /// Whether the block has a verdict, and is valid.
    [[nodiscard]] bool is_valid(BlockIndex block) const {
        return has_verdict(block) && known_violation(block) == nullptr;
    }

    /// Gives the verdict on a block that is known to be valid with all its ancestors.
    void mark_valid(BlockIndex block) { set(block, valid_verdict); }

private:
    /// 0: no verdict yet. 1: valid. Otherwise the position of the rejection plus 2.
    using Verdict = std::uint32_t;
    static constexpr Verdict no_verdict = 0;
    static constexpr Verdict valid_verdict = 1;
    static constexpr Verdict first_violation = 2;

    [[nodiscard]] const Rejection* known_violation(BlockIndex block) const {
        const Verdict verdict = verdicts_[block.value];
        return verdict == valid_verdict ? nullptr : &rejections_[verdict - first_violation];
    }
    void mark_invalid(BlockIndex block, Rejection rejection);
    void inherit_violation(BlockIndex block, BlockIndex parent, const BlockHash& parent_hash);
    void set(BlockIndex block, Verdict verdict);

    std::vector<Verdict> verdicts_;
    std::deque<Rejection> rejections_;
};

}  // namespace bezant
