// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/attack.hpp"
#include "sim/attacks/deceiver.hpp"
#include "sim/attacks/support/patience.hpp"
#include "sim/attacks/support/story.hpp"
#include "sim/attacks/support/trade.hpp"

namespace bezant::sim {

/// The attacker can cut links. It separates the victim and the participants near it from all
/// others, and spends one coin on both sides: to the victim on its side, and back to itself on the
/// other. When the victim has seen n confirmations, the links are restored, and the side with less
/// work loses its blocks. The attack succeeds if that is the victim's side. Its chance, with the
/// share p of the hash rate on the victim's side and q = 1 - p, is
///
///     sum over m > n of C(m + n - 1, m) p^n q^m,  and q times as much for m = n
class PartitionAttack final : public Attack {
public:
    explicit PartitionAttack(const AttackSettings& settings) : settings_(settings) {}

    void prepare(Scenario& scenario, Graph& graph) override;
    std::unique_ptr<Actor> take(Seat& seat, AttackControl& control) override;
    void begun(AttackControl& control) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    void woken(AttackControl& control, std::uint64_t tag) override;
    [[nodiscard]] bool wants_more() const override { return !is_over_; }
    [[nodiscard]] AttackOutcome outcome(const World& world) const override;

private:
    void mend(AttackControl& control);

    AttackSettings settings_;
    Trade trade_;
    std::vector<ParticipantId> side_;  ///< the victim's
    PartsPerMillion others_share_ = 0;
    Amount fee_;
    Height mended_at_;  ///< the victim's height when the links were restored
    bool is_mended_ = false;
    bool is_delivered_ = false;  ///< the victim has handed over the goods
    bool is_over_ = false;
    std::optional<Lie> no_lie_;
    Patience patience_;
    Story story_;
};

}  // namespace bezant::sim
