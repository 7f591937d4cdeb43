// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <vector>

#include "sim/attacks/deceiver.hpp"
#include "sim/attacks/support/patience.hpp"
#include "sim/attacks/support/story.hpp"
#include "sim/attacks/support/trade.hpp"

namespace bezant::sim {

/// Base of attacks that spend one coin twice at the same moment. The payment to the victim is
/// handed in at the victim, and the one back at the attacker. Participants keep the payment that
/// they see first, so the pools are split. An attacker without money waits until it has mined a
/// coin. It makes no other payments.
class SplitAttack : public Attack {
public:
    void prepare(Scenario& scenario, Graph& graph) override;
    std::unique_ptr<Actor> take(Seat& seat, AttackControl& control) override;
    void begun(AttackControl& control) override;
    void woken(AttackControl& control, std::uint64_t tag) override;
    [[nodiscard]] bool wants_more() const override { return !is_over_; }

protected:
    /// A participant that has one of the two payments in its pool, or both.
    struct Holder {
        ParticipantId who = 0;
        bool has_to_victim = false;
        bool has_to_self = false;
    };
    explicit SplitAttack(const AttackSettings& settings) : settings_(settings) {}

    /// Returns the first sentence of the story. Both payments are signed and on their way.
    [[nodiscard]] virtual Sentence describe_payments(const World& world) const = 0;
    /// Returns how long after that the payments have spread.
    [[nodiscard]] virtual Duration spread_time() const = 0;
    /// Called after that time, with all participants that hold a payment.
    virtual void payments_spread(const World& world, const std::vector<Holder>& holders) = 0;

    /// Ends the attack if no block confirms one of the payments. To be called with each notice.
    void watch_progress(const AttackControl& control, const Notice& notice) {
        if (trade_.is_signed() && patience_.is_over(control, notice)) is_over_ = true;
    }

    AttackSettings settings_;
    Trade trade_;
    Story story_;
    bool is_over_ = false;  ///< a block has decided, or the attacker never had a coin

private:
    void pay_twice(AttackControl& control);

    Amount fee_;
    Patience patience_;
    std::uint32_t tries_ = 0;
    std::optional<Lie> no_lie_;
};

}  // namespace bezant::sim
