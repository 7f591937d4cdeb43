// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/attacks/branch_attack.hpp"

namespace bezant::sim {

/// The attacker pays the victim, and waits until the victim sees n confirmations. Meanwhile it
/// mines a secret branch that begins before the payment, and in which the coin goes back to itself.
/// When the branch has more work than the public chain, the attacker publishes it. The attack
/// succeeds if the payment that the victim saw confirmed is gone: always with more than half of the
/// hash rate, and with the chance of Rosenfeld 2012 with less.
class Majority final : public BranchAttack {
public:
    explicit Majority(const AttackSettings& settings);

    void prepare(Scenario& scenario, Graph& graph) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    [[nodiscard]] Sentence first_step(Height tip) const override;
    void block_found(AttackControl& control, Height height) override;
    void secret_block_found(AttackControl& control, BlockIndex block);
    void tip_seen(BlockIndex tip, const BlockTree& blocks);
    void victim_moved(AttackControl& control, Height height);
    void publish_or_give_up(AttackControl& control);

    std::uint32_t behind_max_ = 0;           ///< the attacker gives up when it is this far behind
    BlockIndex public_tip_ = genesis_index;  ///< the best block that is not on the secret branch
    BlockIndex secret_tip_ = no_block;
    Height published_at_;
    bool is_undoing_told_ = false;
};

}  // namespace bezant::sim
