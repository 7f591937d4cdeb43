// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/chain/block_tree.hpp"

namespace bezant {

/// The rule by which a participant chooses between two valid chains.
class ForkChoice {
public:
    ForkChoice() = default;
    ForkChoice(const ForkChoice&) = delete;
    ForkChoice& operator=(const ForkChoice&) = delete;
    virtual ~ForkChoice() = default;

    /// Whether to leave the present tip for another valid block. The rule must not prefer a chain
    /// with less work, since blocks of such a chain are not requested.
    [[nodiscard]] virtual bool prefers(const BlockTree& blocks, BlockIndex candidate,
                                       BlockIndex tip) const = 0;
};

/// The usual rule: the chain with most work, and among equals the one seen first.
class MostWorkFirstSeen final : public ForkChoice {
public:
    [[nodiscard]] bool prefers(const BlockTree& blocks, BlockIndex candidate,
                               BlockIndex tip) const override {
        return blocks[candidate].work > blocks[tip].work;
    }

    /// A shared instance: the rule has no state.
    [[nodiscard]] static const ForkChoice& instance() {
        static const MostWorkFirstSeen rule;
        return rule;
    }
};

}  // namespace bezant
