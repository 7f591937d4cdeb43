// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>

#include "sim/attack.hpp"
#include "sim/attacks/support/story.hpp"

namespace bezant::sim {

/// A miner whose blocks confirm no payments. They break no rule. The attack succeeds if its blocks
/// get into the main chain. Payments then wait 1 / (1 - q) times as long, with the attacker's share
/// q of the hash rate.
class EmptyBlocks final : public Attack {
public:
    explicit EmptyBlocks(const AttackSettings& settings) : settings_(settings) {}

    void prepare(Scenario& scenario, Graph& graph) override;
    std::unique_ptr<Actor> take(Seat& seat, AttackControl& control) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    AttackSettings settings_;
    PartsPerMillion hash_share_ = 0;
    /// Waiting payments, with the height of the chain when the first participant had them.
    std::map<TransactionIndex, Height> waiting_;
    std::uint64_t full_blocks_ = 0;
    std::uint64_t confirmed_ = 0;
    std::uint64_t waited_blocks_ = 0;  ///< sum over all confirmed payments
    Height best_height_;
    Story story_;
};

}  // namespace bezant::sim
