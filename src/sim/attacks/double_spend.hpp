// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/attacks/split_attack.hpp"

namespace bezant::sim {

/// Spends one coin with two payments, one to the victim and one back to the attacker. Each is
/// handed in at its payee, at the same moment, so each fills a part of the network. The attack
/// succeeds if both are confirmed.
class DoubleSpend final : public SplitAttack {
public:
    explicit DoubleSpend(const AttackSettings& settings) : SplitAttack(settings) {}

    void prepare(Scenario& scenario, Graph& graph) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    [[nodiscard]] Sentence describe_payments(const World& world) const override;
    [[nodiscard]] Duration spread_time() const override;
    void payments_spread(const World& world, const std::vector<Holder>& holders) override;
    void look_into_block(const World& world, BlockIndex block);
    void attempt_seen(Duration at, ParticipantId who, const DoubleSpendAttempted& attempt);
    [[nodiscard]] Sentence name_payment(bool is_to_victim) const;
    [[nodiscard]] Sentence explain(bool is_victim_paid) const;

    Duration spread_time_;
    bool is_seen_ = false;  ///< a participant was offered both payments
    // The story has told of a block with the payment to the victim, and with the other one.
    bool is_victims_told_ = false;
    bool is_own_told_ = false;
    std::optional<Duration> victim_warned_at_;
};

}  // namespace bezant::sim
