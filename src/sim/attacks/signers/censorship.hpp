// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "sim/attack.hpp"
#include "sim/attacks/support/story.hpp"

namespace bezant::sim {

/// Dishonest signers neither take the victim's payments, nor vote for a block that has one. The
/// attack succeeds if no such payment becomes final. For that the honest signers must be fewer than
/// a quorum, or out of the victim's reach. Otherwise the victim waits for an honest proposer.
class Censorship final : public Attack {
public:
    explicit Censorship(const AttackSettings& settings) : dishonest_(attackers_of(settings)) {}

    void prepare(Scenario& scenario, Graph& graph) override;
    std::unique_ptr<Actor> take(Seat& seat, AttackControl& control) override;
    void begun(AttackControl& control) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    std::vector<ParticipantId> dishonest_;
    ParticipantId victim_ = 0;
    ParticipantId payee_ = 0;     ///< of the payment that the victim makes in any case
    std::uint64_t payments_ = 0;  ///< that the victim has made
    Story story_;
};

}  // namespace bezant::sim
