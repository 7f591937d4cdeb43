// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <vector>

#include "sim/attack.hpp"
#include "sim/attacks/strategies/strategists.hpp"
#include "sim/attacks/support/tie_census.hpp"
#include "sim/attacks/support/tie_network.hpp"

namespace bezant::sim {

/// Miners that do not publish their blocks at once, so that others waste their work on blocks that
/// become stale: selfish mining, its stubborn variants, and the optimal strategy. The attack
/// succeeds if the first miner has a larger share of the main chain than honest mining earns it.
class StrategicMining final : public Attack {
public:
    explicit StrategicMining(const AttackSettings& settings) : settings_(settings) {}

    void prepare(Scenario& scenario, Graph& graph) override;
    void begun(AttackControl& control) override;
    std::unique_ptr<Actor> take(Seat& seat, AttackControl& control) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    void on_decision(AttackControl& control, const RaceState& state, Strategist::Decision decision,
                     BlockIndex shown);

    AttackSettings settings_;
    Strategists strategists_;
    std::vector<PartsPerMillion> shares_;  ///< of the hash rate, by participant
    TieNetwork ties_network_;
    NearMiners near_miners_;
    TieCensus ties_;
};

}  // namespace bezant::sim
