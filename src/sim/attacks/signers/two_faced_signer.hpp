// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <set>

#include "sim/actor.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

/// A signer that runs its key twice while a partition lasts, as two unmodified participants (Bano
/// et al. 2021, "Twins: BFT Systems Made Robust"). The first serves the signer's own side, and has
/// the disk. The second serves its neighbours on the other side, and lives as long as these
/// connections. Both sign on when they see a vote of the other, which stops an honest signer.
class TwoFacedSigner final : public Actor {
public:
    /// The world must outlive the actor.
    TwoFacedSigner(const Seat& seat, const World& world);

    void handle(const Event& event, Time now, Effects& effects) override;
    [[nodiscard]] const Participant* participant() const override { return &first_; }
    [[nodiscard]] bool is_honest() const override { return false; }

private:
    class SecondsEffects;

    [[nodiscard]] bool is_for_second(const Event& event, Time now);
    void start_second(Time now, Effects& effects);

    Seat seat_;  ///< without its stored blocks
    const World& world_;
    Participant first_;
    std::optional<Participant> second_;
    std::set<PeerId> seconds_peers_;
    std::multimap<Timer, Time> seconds_timers_;
};

}  // namespace bezant::sim
