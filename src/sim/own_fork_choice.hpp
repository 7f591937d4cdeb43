// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/chain/fork_choice.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

/// The rule of one participant that asks OwnBehaviour::fork_choice. It takes a block that extends
/// the tip, and refuses one with less work, without a question.
class OwnForkChoice final : public ForkChoice {
public:
    OwnForkChoice(const World& world, ParticipantId who) : world_(world), who_(who) {}

    [[nodiscard]] bool prefers(const BlockTree& blocks, BlockIndex candidate,
                               BlockIndex tip) const override {
        if (blocks[candidate].work < blocks[tip].work) return false;
        return blocks.is_ancestor(tip, candidate) ||
               world_.scenario().own.fork_choice(world_, who_, candidate, tip);
    }

private:
    const World& world_;
    ParticipantId who_;
};

}  // namespace bezant::sim
