// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "sim/attacks/support/patience.hpp"
#include "sim/attacks/support/story.hpp"
#include "sim/attacks/support/trade.hpp"

namespace bezant::sim {

/// Base of attacks that undo one payment with a secret branch. They all begin in the same way: the
/// attacker waits until it has a coin, signs a payment of it to the victim and another back to
/// itself, and mines a secret block with one of the two. The derived class says what follows. If
/// the attacker crashes, the attack is over, since its secret blocks were only in memory.
class BranchAttack : public Attack {
public:
    void prepare(Scenario& scenario, Graph& graph) override;
    std::unique_ptr<Actor> take(Seat& seat, AttackControl& control) override;
    void noticed(AttackControl& control, ParticipantId who, const Notice& notice) override;
    [[nodiscard]] bool wants_more() const override { return phase_ != Phase::over; }

protected:
    enum class Phase : std::uint8_t {
        waiting,    ///< until the attacker has a coin
        mining,     ///< the first block of the secret branch
        hiding,     ///< the attacker keeps its branch secret
        published,  ///< the branch is public
        over,
    };
    struct Opening {
        PartsPerMillion share_default = 0;  ///< of the hash rate, unless the settings give one
        /// The branch has the payment to the victim, not the one back.
        bool pays_victim = false;
        Height history_min;  ///< height at which the attack begins at the earliest
    };
    BranchAttack(const AttackSettings& settings, const Opening& opening)
        : settings_(settings), opening_(opening) {}

    /// Returns the first sentence of the story. Both payments are signed.
    [[nodiscard]] virtual Sentence first_step(Height tip) const = 0;
    /// Called when the attacker has found the first block of its branch, with the payment in it.
    virtual void block_found(AttackControl& control, Height height) = 0;

    /// Ends the attack: the attacker is honest from now on.
    void end(AttackControl& control, const Sentence& text);
    void tell(StepKind kind, const AttackControl& control, const Sentence& text);
    /// Returns an outcome without its detail. The attack has succeeded if the victim has handed
    /// over the goods and the coin is back.
    [[nodiscard]] AttackOutcome outcome_of(const World& world, std::string name,
                                           double theory_odds) const;

    AttackSettings settings_;
    Trade trade_;
    PartsPerMillion hash_share_ = 0;
    Phase phase_ = Phase::waiting;
    BlockIndex block_ = no_block;  ///< the first of the secret branch
    bool is_delivered_ = false;    ///< the victim has handed over the goods
    Patience patience_;
    std::string failure_;  ///< why the attack failed, if that is known

private:
    void begin(AttackControl& control, BlockIndex tip);
    void on_first_block(AttackControl& control, BlockIndex block);
    [[nodiscard]] const TransactionIndex& payment() const;

    Opening opening_;
    Amount fee_;
    Story story_;
};

}  // namespace bezant::sim
