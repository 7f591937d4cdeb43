// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/attacks/branch_attack.hpp"

namespace bezant::sim {

/// An attack on a victim that waits for one confirmation (vector76, Bitcoin Forum 2011, "Fake
/// Bitcoins?"). The attacker mines a block with the payment to the victim, and keeps it secret
/// until others find one of the same height. Then it sends its block to the victim, which is near,
/// so the victim sees a confirmation and hands over the goods. All others get the payment back. The
/// attack succeeds unless the victim has found the rival block, or finds the next one. With the
/// victim's share v and the attacker's share q of the hash rate, its chance is ((1 - q - v) / (1 -
/// q))^2.
class Vector76 final : public BranchAttack {
public:
    explicit Vector76(const AttackSettings& settings);

    void prepare(Scenario& scenario, Graph& graph) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    [[nodiscard]] Sentence first_step(Height tip) const override;
    void block_found(AttackControl& control, Height height) override;
    void publish_to_victim(AttackControl& control, ParticipantId finder);
    void hand_over_goods(const AttackControl& control);
    [[nodiscard]] double theory_odds() const;

    PartsPerMillion victims_share_ = 0;
};

}  // namespace bezant::sim
