// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/attacks/branch_attack.hpp"

namespace bezant::sim {

/// The attack that Finney described (Bitcoin Forum 2011, "Best practice for fast transaction
/// acceptance"). The attacker mines a block with the payment back to itself, and keeps it secret.
/// Then it pays the victim, which watches some seconds for a second payment of the coin, sees none,
/// and hands over the goods. Now the attacker publishes its block. The attack fails if others find
/// a block in the meantime. Its chance is exp(-(1 - q) t / T) with the attacker's share q of the
/// hash rate, the time t for which the victim watches, and the mean time T between blocks.
class Finney final : public BranchAttack {
public:
    explicit Finney(const AttackSettings& settings);

    void prepare(Scenario& scenario, Graph& graph) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    void woken(AttackControl& control, std::uint64_t tag) override;
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    [[nodiscard]] Sentence first_step(Height tip) const override;
    void block_found(AttackControl& control, Height height) override;
    [[nodiscard]] double theory_odds(const World& world) const;

    std::uint64_t hash_rate_ = 0;  ///< hashes a second, of all participants
};

}  // namespace bezant::sim
