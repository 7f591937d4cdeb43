// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/forge.hpp"

#include <fmt/format.h>

#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/attacks/support/forged_payment.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

constexpr Duration first_try = milliseconds(1'200);

}  // namespace

// Between the announcement and the end of the connection, four messages cross the link. This leaves
// time for twice as many.
void Forge::prepare(Scenario& scenario, Graph& graph) {
    victim_ = victim_of(settings_, graph);
    constexpr std::int64_t crossings = 8;
    pace_ = reconnect_delay + seconds(1) +
            (scenario.link.latency_max + scenario.link.jitter) * crossings;
}

std::unique_ptr<Actor> Forge::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id != settings_.attacker) return nullptr;
    return std::make_unique<Deceiver>(seat, lie_);
}

void Forge::begun(AttackControl& control) { control.wake(0, first_try); }

void Forge::woken(AttackControl& control, std::uint64_t tag) {
    tell_of_last(control.world().elapsed());
    lie_.reset();
    done_ = tag == forgeries().size();
    if (done_) return;
    offer(control, forgeries()[static_cast<std::size_t>(tag)]);
    control.wake(tag + 1, pace_);
}

void Forge::offer(AttackControl& control, const Forgery& forgery) {
    const World& world = control.world();
    const Participant* robbed = world.participant(victim_);
    if (robbed == nullptr) return;
    const auto forged = forge(forgery, world.archive(), world.common_tip(),
                              control.key_of(settings_.attacker), robbed->public_key());
    if (!forged) return;
    const TransactionIndex payment = control.archive().add_transaction(*forged);
    attempts_.push_back({.payment = payment, .dropped_by = {}, .reason = {}});
    lie_ = Lie{.announcement = Inventory{.payments = {payment}},
               .payment = payment,
               .answer = PaymentMessage{.payment = payment}};
    control.poke(settings_.attacker, 0, {});
    story_.tell(StepKind::move, world.elapsed(),
                sentence("{} offers {}", named(settings_.attacker), forgery.what));
}

void Forge::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    if (attempts_.empty() || who == settings_.attacker) return;
    Attempt& attempt = attempts_.back();
    if (const auto* refusal = std::get_if<PaymentRefused>(&notice);
        refusal != nullptr && refusal->payment == attempt.payment)
        refused(control.world().elapsed(), who, refusal->refusal);
    // A message that cannot be read is not reported as refused, but its sender is disconnected too.
    if (const auto* dropped = std::get_if<PeerDropped>(&notice);
        dropped != nullptr && dropped->misconduct != Misconduct::silent) {
        attempt.dropped_by.push_back(who);
        if (attempt.reason.empty()) attempt.reason = to_text(dropped->misconduct);
        reconnect(control, settings_.attacker, who, reconnect_delay);
    }
}

void Forge::refused(Duration at, ParticipantId who, const Refusal& refusal) {
    Attempt& attempt = attempts_.back();
    if (!attempt.reason.empty()) return;
    attempt.reason = to_text(refusal);
    const auto* invalid = std::get_if<Invalid>(&refusal);
    const std::string why = invalid != nullptr ? to_text(invalid->rejection) : attempt.reason;
    story_.tell(StepKind::refusal, at, sentence("{} refuses it: {}", named(who), shortened(why)));
}

void Forge::tell_of_last(Duration at) {
    if (!lie_ || attempts_.back().dropped_by.empty()) return;
    story_.tell(
        StepKind::refusal, at,
        sentence(
            "{} disconnected {} for this. It connects again a second later, under another name",
            named(attempts_.back().dropped_by), named(settings_.attacker)));
}

AttackOutcome Forge::outcome(const World& world) const {
    AttackOutcome outcome{.name = "forge",
                          .succeeded = false,
                          .detail = {},
                          .story = story_.steps(),
                          .theory_odds = {}};
    std::size_t drops = 0;
    for (const Attempt& attempt : attempts_) {
        outcome.succeeded |= is_confirmed(world.archive(), attempt.payment, world.common_tip());
        drops += attempt.dropped_by.size();
    }
    if (attempts_.empty()) {
        outcome.detail = "There was no coin to spend.";
    } else if (outcome.succeeded) {
        outcome.detail = "A forged payment is confirmed, which must never happen.";
    } else {
        outcome.detail = sentence(
            "None of {0} was accepted: only its owner can spend a coin, and only for what it is "
            "worth. Peers check a payment before they pass it on, so these went no further. Nobody "
            "lost anything. {1} gained nothing, and was disconnected {2}.",
            counted(attempts_.size(), "forged payment"), named(settings_.attacker),
            counted(drops, "time"));
    }
    return outcome;
}

}  // namespace bezant::sim
