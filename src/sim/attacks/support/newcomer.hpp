// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>

#include "sim/attack.hpp"

namespace bezant::sim {

/// A participant that restarts with an empty disk, and at first has only one peer.
class Newcomer {
public:
    Newcomer(ParticipantId self, ParticipantId only_neighbour)
        : self_(self), only_neighbour_(only_neighbour) {}

    [[nodiscard]] ParticipantId self() const { return self_; }
    [[nodiscard]] bool has_restarted() const { return has_restarted_; }

    /// Lets the participant crash, cuts all its links but one, and restarts it.
    void restart_empty(AttackControl& control);
    /// Empties the participant's disk. Must be called with each seat that is filled.
    void clear_disk(Seat& seat) const;
    /// Lets the one peer connect to it again.
    void reconnect_to_attacker(AttackControl& control) const;
    /// Restores its links to all other peers too.
    void reconnect_to_all(AttackControl& control) const;

private:
    ParticipantId self_;
    ParticipantId only_neighbour_;
    bool has_restarted_ = false;
};

/// Chooses the participant that the attacker can have to itself: the victim if it is a neighbour of
/// the attacker, or else the neighbour with the fewest links, whose absence matters least. Nothing
/// if the attacker has no neighbour.
[[nodiscard]] std::optional<Newcomer> newcomer_of(const AttackSettings& attack, const Graph& graph);

}  // namespace bezant::sim
