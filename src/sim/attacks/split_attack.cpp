// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/split_attack.hpp"

#include "sim/attacks/support/roles.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

enum SplitMoment : std::uint64_t { pay_now, count_now };

/// The first round begins one second after the start. Then payments spread, and nobody mines yet.
constexpr Duration first_payment = milliseconds(1'200);
constexpr Duration between_tries = seconds(1);
/// The attacker waits this many seconds for a coin.
constexpr std::uint32_t tries_max = 600;

}  // namespace

void SplitAttack::prepare(Scenario& scenario, Graph& graph) {
    trade_ = Trade{settings_.attacker, victim_of(settings_, graph)};
    fee_ = scenario.workload.fee_max;
}

std::unique_ptr<Actor> SplitAttack::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id != settings_.attacker) return nullptr;
    return std::make_unique<Deceiver>(seat, no_lie_);
}

void SplitAttack::begun(AttackControl& control) { control.wake(pay_now, first_payment); }

void SplitAttack::woken(AttackControl& control, std::uint64_t tag) {
    if (tag == pay_now) return pay_twice(control);
    const World& world = control.world();
    std::vector<Holder> holders;
    for (ParticipantId who = 0; who < world.size(); ++who) {
        const Participant* participant = world.participant(who);
        if (participant == nullptr) continue;
        const Holder holder{.who = who,
                            .has_to_victim = participant->mempool().contains(trade_.to_victim()),
                            .has_to_self = participant->mempool().contains(trade_.to_self())};
        if (holder.has_to_victim || holder.has_to_self) holders.push_back(holder);
    }
    payments_spread(world, holders);
}

void SplitAttack::pay_twice(AttackControl& control) {
    if (!trade_.sign(control, fee_, control.world().common_tip())) {
        is_over_ = ++tries_ == tries_max;
        if (!is_over_) control.wake(pay_now, between_tries);
        return;
    }
    control.submit(trade_.victim(), trade_.to_victim(), {});
    control.submit(settings_.attacker, trade_.to_self(), {});
    control.wake(count_now, spread_time());
    story_.tell(StepKind::move, control.world().elapsed(), describe_payments(control.world()));
}

}  // namespace bezant::sim
