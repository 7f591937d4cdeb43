// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <memory>
#include <vector>

#include "sim/attack.hpp"
#include "sim/attacks/support/story.hpp"
#include "sim/attacks/support/tie_census.hpp"
#include "sim/attacks/support/tie_network.hpp"
#include "sim/attacks/theory/mining_strategy.hpp"
#include "sim/attacks/theory/odds.hpp"

namespace bezant::sim {

/// A miner that does not publish its blocks at once, so that others waste their work on blocks that
/// become stale: selfish mining, its stubborn variants, and the optimal strategy. The attack
/// succeeds if the miner's share of the main chain's blocks is larger than its share of the hash
/// rate.
class StrategicMining final : public Attack {
public:
    explicit StrategicMining(const AttackSettings& settings) : settings_(settings) {}

    void prepare(Scenario& scenario, Graph& graph) override;
    void begun(AttackControl& control) override;
    std::unique_ptr<Actor> take(Seat& seat, AttackControl& control) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    void on_decision(AttackControl& control, const RaceState& state, RaceAction action,
                     BlockIndex shown);
    [[nodiscard]] RaceOdds odds() const;
    [[nodiscard]] double tie_share() const;

    AttackSettings settings_;
    std::unique_ptr<MiningStrategy> strategy_;
    std::vector<PartsPerMillion> shares_;  ///< of the hash rate, by participant
    double believed_tie_share_ = 0;
    TieNetwork ties_network_;
    NearMiners near_miners_;
    double connections_ = 0;  ///< share of the others to which the attacker is linked
    double missed_ = 0;       ///< the most that a better strategy could add to the revenue

    TieCensus ties_;
    std::array<bool, 4> told_{};  ///< by RaceAction: whether the story has it
    Story story_;
};

}  // namespace bezant::sim
