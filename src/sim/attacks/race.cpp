// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/race.hpp"

#include <fmt/format.h>

#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/attacks/theory/assumptions.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

void Race::prepare(Scenario& scenario, Graph& graph) {
    SplitAttack::prepare(scenario, graph);
    for (ParticipantId who = 0; who < scenario.participants; ++who)
        shares_.push_back(share_of(scenario, who));
}

Sentence Race::describe_payments(const World& /*world*/) const {
    return sentence(
        "{} pays {} {} BZT, and at the same moment gives all others a payment of the same coin "
        "back to itself",
        named(settings_.attacker), named(trade_.victim()), to_text(trade_.amount()));
}

// By then everyone has one of the two payments.
Duration Race::spread_time() const { return milliseconds(1'700); }

void Race::payments_spread(const World& world, const std::vector<Holder>& holders) {
    std::uint64_t back = 0;
    std::uint64_t either = 0;
    for (const Holder& holder : holders) {
        either += shares_[holder.who];
        if (holder.has_to_self) back += shares_[holder.who];
    }
    if (either == 0) return;  // a block has confirmed one already
    held_back_ = static_cast<double>(back) / static_cast<double>(either);
    story_.tell(StepKind::observation, world.elapsed(),
                sentence("Miners with {:.1f} % of the hash rate saw the payment back to {} first",
                         100 * *held_back_, named(settings_.attacker)));
}

void Race::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    watch_progress(control, notice);
    // The victim may see a confirmation in a rival of the block that has ended the race.
    if ((is_over_ && !std::holds_alternative<TipMoved>(notice)) || !trade_.is_signed()) return;
    const World& world = control.world();
    const bool was_accepted = trade_.is_accepted();
    if (who == trade_.victim()) trade_.on_victim_notice(world.archive(), notice);
    if (trade_.is_accepted() && !was_accepted) {
        story_.tell(
            StepKind::delivery, world.elapsed(),
            sentence("{} sees the payment, does not wait for a block, and hands over the goods",
                     named(who)));
    }
    if (const auto* moved = std::get_if<TipMoved>(&notice))
        for (const BlockIndex block : moved->change.connected) look_into_block(world, block);
}

void Race::look_into_block(const World& world, BlockIndex block) {
    const Archive& archive = world.archive();
    const bool is_back = holds(archive, block, trade_.to_self());
    if (is_over_ || (!is_back && !holds(archive, block, trade_.to_victim()))) return;
    is_over_ = true;
    story_.tell(StepKind::observation, world.elapsed(),
                sentence("Block {} confirms the payment {} {}",
                         archive.blocks()[block].height.value, is_back ? "back to" : "to",
                         named(is_back ? settings_.attacker : trade_.victim())));
}

AttackOutcome Race::outcome(const World& world) const {
    AttackOutcome outcome{.name = "race",
                          .succeeded = trade_.is_accepted() && trade_.is_reversed(world),
                          .detail = {},
                          .story = story_.steps(),
                          .theory_odds = held_back_};
    const Sentence victim = named(trade_.victim());
    const Sentence attacker = named(settings_.attacker);
    if (!trade_.is_signed()) {
        outcome.detail = sentence("{} never had a coin to spend.", attacker);
    } else if (outcome.succeeded) {
        outcome.detail = sentence(
            "{} handed over goods for {} BZT, but a payment in no block can still be replaced. {}",
            victim, to_text(trade_.amount()), trade_.success_verdict());
    } else if (!trade_.is_accepted()) {
        outcome.detail = sentence("{} did not get its payment first, and handed over nothing. {}",
                                  victim, trade_.failure_verdict(world));
    } else if (trade_.is_paid(world)) {
        outcome.detail = sentence("The block was found by a miner that held the payment to {}. {}",
                                  victim, trade_.failure_verdict(world));
    } else {
        outcome.detail = trade_.failure_verdict(world);
    }
    if (held_back_)
        state_theory(outcome,
                     broken_assumption(world, {.first_seen_rule = false, .no_delays = false}));
    return trade_.with_loss(std::move(outcome));
}

}  // namespace bezant::sim
