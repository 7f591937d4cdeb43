// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/attacks/split_attack.hpp"

namespace bezant::sim {

/// The victim hands over the goods as soon as the payment is in its pool. At the same moment the
/// attacker gives all others a payment of the same coin back to itself. The attack succeeds if the
/// victim accepted its payment and the other one is confirmed. The chance is the share of the hash
/// rate that saw the payment back first.
class Race final : public SplitAttack {
public:
    explicit Race(const AttackSettings& settings) : SplitAttack(settings) {}

    void prepare(Scenario& scenario, Graph& graph) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    [[nodiscard]] Sentence describe_payments(const World& world) const override;
    [[nodiscard]] Duration spread_time() const override;
    void payments_spread(const World& world, const std::vector<Holder>& holders) override;
    void look_into_block(const World& world, BlockIndex block);

    std::vector<PartsPerMillion> shares_;  ///< of the hash rate, by participant
    std::optional<double> held_back_;  ///< share of the hash rate that saw the payment back first
};

}  // namespace bezant::sim
