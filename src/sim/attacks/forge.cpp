// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/forge.hpp"

#include <fmt/format.h>

#include <array>

#include "core/base/check.hpp"
#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/links/link.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

constexpr Amount thousand_million = bezants(1'000'000'000);
constexpr Amount one_more = bezants(1);

Amount amount_of(const Forgery& forgery, Amount coin) {
    switch (forgery.worth) {
        case Forgery::Worth::fair:
            return coin;
        case Forgery::Worth::far_more:
            return thousand_million;
        case Forgery::Worth::a_little_more:
            return Amount{coin.value + one_more.value};
    }
    CHECK(false, "all worths are listed above");
}

constexpr Duration first_try = milliseconds(1'200);

}  // namespace

std::span<const Forgery> forgeries() {
    static constexpr std::array<Forgery, 4> all{{
        {"a payment of another's coin, signed with its own key", true, false},
        {"a payment of another's coin, with the owner's public key and its own signature", true,
         true},
        {"a payment of its own coin, for 1,000,000,000 BZT", false, false,
         Forgery::Worth::far_more},
        {"a payment of its own coin, for 1 BZT more than the coin is worth", false, false,
         Forgery::Worth::a_little_more},
    }};
    return all;
}

std::optional<Transaction> forge(const Forgery& forgery, const Archive& archive, BlockIndex tip,
                                 const SigningKey& forger, const PublicKey& victim) {
    const PublicKey self = forger.public_key();
    const PublicKey owner = forgery.of_victims_coin ? victim : self;
    const auto coin = largest_coin(archive, tip, public_key_hash(owner));
    if (!coin) return std::nullopt;
    const PaymentSigner signer{.public_key = forgery.under_victims_key ? owner : self,
                               .key = forger};
    const Output loot{.amount = amount_of(forgery, coin->output.amount),
                      .owner = public_key_hash(self)};
    return craft_payment(*coin, {loot}, signer, archive.parameters().genesis_hash);
}

// Between the announcement and the end of the connection, four messages cross the link. This leaves
// time for twice as many.
void Forge::prepare(Scenario& scenario, Graph& graph) {
    victim_ = victim_of(settings_, graph);
    constexpr std::int64_t crossings = 8;
    pace_ = reconnect_delay + seconds(1) + longest_delay(graph, scenario.link) * crossings;
}

std::unique_ptr<Actor> Forge::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id != settings_.attacker) return nullptr;
    return std::make_unique<Deceiver>(seat, lie_);
}

void Forge::begun(AttackControl& control) { control.wake(0, first_try); }

void Forge::woken(AttackControl& control, std::uint64_t tag) {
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
    attempts_.push_back(payment);
    lie_ = Lie{.announcement = Inventory{.payments = {payment}},
               .payment = payment,
               .answer = PaymentMessage{.payment = payment}};
    control.poke(settings_.attacker, 0, {});
    story_.tell(StepKind::move, world.elapsed(),
                sentence("{} offers {}", named(settings_.attacker), forgery.what));
}

void Forge::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    if (attempts_.empty() || who == settings_.attacker) return;
    const auto refusal = refusal_in(notice, who, settings_.attacker);
    if (refusal) story_.tell(StepKind::refusal, control.world().elapsed(), *refusal);
    if (const auto* dropped = std::get_if<PeerDropped>(&notice);
        dropped != nullptr && dropped->misconduct != Misconduct::silent) {
        ++drops_;
        reconnect(control, settings_.attacker, who, reconnect_delay);
    }
}

AttackOutcome Forge::outcome(const World& world) const {
    AttackOutcome outcome{.name = "forge",
                          .succeeded = false,
                          .detail = {},
                          .story = story_.steps(),
                          .theory_odds = {}};
    for (const TransactionIndex payment : attempts_)
        outcome.succeeded |= is_confirmed(world.archive(), payment, world.common_tip());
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
            counted(drops_, "time"));
    }
    return outcome;
}

}  // namespace bezant::sim
