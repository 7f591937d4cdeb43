// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/attack.hpp"
#include "sim/attacks/deceiver.hpp"
#include "sim/attacks/support/patience.hpp"
#include "sim/attacks/support/story.hpp"

namespace bezant::sim {

/// A miner pays itself more than the rules allow, in a block that is correct otherwise: work,
/// signatures, payments. It goes on until somebody has refused such a block. The attack succeeds if
/// one gets into the chain.
class Inflate final : public Attack {
public:
    explicit Inflate(const AttackSettings& settings) : settings_(settings) {}

    void prepare(Scenario& scenario, Graph& graph) override;
    std::unique_ptr<Actor> take(Seat& seat, AttackControl& control) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    [[nodiscard]] bool wants_more() const override { return plan_.is_greedy; }
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

    /// What the attack and its miner share.
    struct Plan {
        bool is_greedy = true;
        std::optional<Lie> lie;          ///< the last such block
        std::vector<BlockIndex> blocks;  ///< all such blocks
    };

private:
    AttackSettings settings_;
    Plan plan_;
    std::vector<ParticipantId> refused_by_;
    std::vector<ParticipantId> dropped_by_;
    Patience patience_{200};
    std::set<BlockIndex> told_;  ///< the greedy blocks; the miner may find one of them again
    Story story_;
};

}  // namespace bezant::sim
