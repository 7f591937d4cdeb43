// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>

#include "sim/attack.hpp"

namespace bezant::sim {

/// A purchase by an attacker: one coin, spent by a payment to the victim and by one back to the
/// attacker; and what the victim has seen of it.
class Trade {
public:
    Trade() = default;
    Trade(ParticipantId attacker, ParticipantId victim) : attacker_(attacker), victim_(victim) {}

    /// Signs both payments, of the attacker's largest coin on this tip. Returns false if no coin is
    /// worth more than the fee.
    bool sign(AttackControl& control, Amount fee, BlockIndex tip);

    /// Must be called with each notice of the victim.
    void on_victim_notice(const Archive& archive, const Notice& notice);

    [[nodiscard]] ParticipantId attacker() const { return attacker_; }
    [[nodiscard]] ParticipantId victim() const { return victim_; }
    [[nodiscard]] bool is_signed() const { return to_victim_ != no_transaction; }
    [[nodiscard]] const TransactionIndex& to_victim() const { return to_victim_; }
    [[nodiscard]] const TransactionIndex& to_self() const { return to_self_; }
    [[nodiscard]] bool is_one_of_both(TransactionIndex payment) const {
        return payment == to_victim_ || payment == to_self_;
    }
    [[nodiscard]] Amount amount() const { return amount_; }

    /// Tells whether the victim got the payment into its pool, and had not seen the other one
    /// before.
    [[nodiscard]] bool is_accepted() const { return accepted_; }
    /// Returns how many confirmations the payment has on the victim's chain; 0 if it is not there.
    [[nodiscard]] std::uint32_t confirmations() const { return confirmations_; }
    /// Returns the most confirmations that the victim has seen.
    [[nodiscard]] std::uint32_t confirmations_seen() const { return confirmations_seen_; }
    /// Returns how many blocks the victim undid when it lost the payment; 0 if it did not.
    [[nodiscard]] std::size_t undone() const { return undone_; }

    /// Says where the coin is at the end of an attack that has failed.
    [[nodiscard]] Sentence failure_verdict(const World& world) const;
    /// Says what the victim of a successful attack has lost, and which wait would have saved it.
    [[nodiscard]] Sentence success_verdict() const;

    /// Tells at the end whether the victim's payment is confirmed.
    [[nodiscard]] bool is_paid(const World& world) const;
    /// Tells at the end whether the coin is back and the victim has nothing.
    [[nodiscard]] bool is_reversed(const World& world) const;
    /// Returns the outcome with the victim's loss, if it says that the attack has succeeded.
    [[nodiscard]] AttackOutcome with_loss(AttackOutcome outcome) const {
        if (outcome.succeeded) outcome.loss = {.victim = victim_, .amount = amount_};
        return outcome;
    }

private:
    void victim_moved(const Archive& archive, const TipChange& change);

    ParticipantId attacker_ = 0;
    ParticipantId victim_ = 0;
    TransactionIndex to_victim_ = no_transaction;
    TransactionIndex to_self_ = no_transaction;
    Amount amount_;
    bool accepted_ = false;
    bool warned_ = false;
    std::optional<BlockIndex> paid_in_;
    std::uint32_t confirmations_ = 0;
    std::uint32_t confirmations_seen_ = 0;
    std::size_t undone_ = 0;
};

}  // namespace bezant::sim
