// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/attack.hpp"
#include "sim/attacks/deceiver.hpp"
#include "sim/attacks/support/altered_block.hpp"
#include "sim/attacks/support/story.hpp"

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

/// After the rounds, the attacker changes an old payment in its copy of the ledger. It offers this
/// copy to a participant that restarts with an empty disk and at first has no other peer. Each time
/// the change is discovered, the attacker hides one more trace. The attack succeeds if the
/// participant ends with a changed ledger.
class Tamper final : public Attack {
public:
    explicit Tamper(const AttackSettings& settings) : settings_(settings) {}

    void prepare(Scenario& scenario, Graph& graph) override;
    std::unique_ptr<Actor> take(Seat& seat, AttackControl& control) override;
    void round_started(AttackControl& control, std::uint32_t round) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    void woken(AttackControl& control, std::uint64_t tag) override;
    [[nodiscard]] bool wants_more() const override { return !done_; }
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    void start_telling(AttackControl& control);
    void offer(AttackControl& control, const AlteredBlock& version);
    void tell_truth(AttackControl& control);
    void newcomer_moved(Duration at, const BlockTree& blocks, BlockIndex tip);

    AttackSettings settings_;
    std::optional<Newcomer> newcomer_;
    std::uint32_t rounds_ = 0;  ///< as in the scenario
    Duration pace_;             ///< time between two offers
    bool done_ = false;

    std::optional<Lie> lie_;
    std::optional<BuriedPayment> buried_;
    BlockIndex true_tip_ = no_block;  ///< the common tip when the attack began
    std::vector<AlteredBlock> versions_;
    std::optional<Duration> caught_up_at_;
    Story story_;
};

}  // namespace bezant::sim
