// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <vector>

#include "sim/attack.hpp"
#include "sim/attacks/support/story.hpp"

namespace bezant::sim {

/// Dishonest signers reach both sides of every partition, and sign on both. The attack succeeds if
/// honest participants take two different blocks of one height for final. Both sides need a quorum
/// for that, so it takes at least 2 × quorum − N of the N signers. If the scenario has no
/// partition, the attack makes one that divides the honest signers evenly.
class DoubleSigning final : public Attack {
public:
    explicit DoubleSigning(const AttackSettings& settings) : dishonest_(attackers_of(settings)) {}

    void prepare(Scenario& scenario, Graph& graph) override;
    std::unique_ptr<Actor> take(Seat& seat, AttackControl& control) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    struct Holder {
        BlockIndex block;
        ParticipantId who = 0;
    };

    std::vector<ParticipantId> dishonest_;
    std::map<Height, Holder> first_holders_;  ///< honest ones
    bool has_forked_ = false;
    Story story_;
};

}  // namespace bezant::sim
