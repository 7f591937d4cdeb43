// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/workload_rounds.hpp"

#include <algorithm>
#include <utility>

#include "core/base/wide.hpp"
#include "sim/workload/round_payments.hpp"
#include "sim/workload/user_actions.hpp"

namespace bezant::sim {

namespace {

/// The time before each round. Before the first one, participants connect in it.
constexpr Duration pause = seconds(1);

enum Step : std::uint64_t { start_of_round, start_of_mining };

}  // namespace

RoundsWorkload::RoundsWorkload(const Scenario& scenario, PaymentPlanner planner, Engine& engine,
                               WorkloadHost& host)
    : settings_(scenario.workload),
      tables_(scenario.rounds),
      planner_(std::move(planner)),
      engine_(engine),
      host_(host),
      convergence_(engine) {}

void RoundsWorkload::begin() {
    engine_.schedule_for_world(engine_.timeline().now() + pause, WorkloadDue{start_of_round});
}

void RoundsWorkload::step(std::uint64_t number) {
    if (number == start_of_round)
        return settings_.rounds == 0 && round_ == 0 && !host_.wants_more() ? end_workload()
                                                                           : start_round();
    if (!are_payments_spreading()) return start_mining();
    const Duration wait = std::max(pause, engine_.scenario().participant.announce_interval * 10);
    engine_.schedule_for_world(engine_.timeline().now() + wait, WorkloadDue{start_of_mining});
}

/// Returns the table of the present round; an empty one if the scenario has none for it.
const Round& RoundsWorkload::table() const {
    static const Round drawn;
    return round_ <= tables_.size() ? tables_[round_ - 1] : drawn;
}

void RoundsWorkload::start_round() {
    phase_ = Phase::paying;
    ++round_;
    height_before_ = engine_.agreement().best_height();
    host_.round_started(round_);
    waits_ = 0;
    table().payments ? order_payments() : draw_payments();
    engine_.schedule_for_world(engine_.timeline().now() + settings_.spread_time,
                               WorkloadDue{start_of_mining});
}

/// Like those that are drawn, the payments are made in the first third of the time for spreading.
void RoundsWorkload::order_payments() {
    const std::vector<Order> orders = payments_of_round(table(), round_ - 1);
    const Duration gap{settings_.spread_time.microseconds / 3 /
                       std::max<std::int64_t>(1, std::ssize(orders))};
    for (std::int64_t before = 0; const Order& order : orders)
        host_.user().pay(order, gap * before++);
}

/// Listed payments shall be in their round's block on any network, so miners wait while these still
/// reach further participants.
bool RoundsWorkload::are_payments_spreading() {
    constexpr std::uint32_t waits_max = 1'000;
    if (!table().payments || engine_.archive().parameters().is_signed()) return false;
    std::size_t held = 0;
    for (ParticipantId who = 0; who < engine_.size(); ++who)
        if (const Participant* running = engine_.participant(who))
            held += running->mempool().size();
    const bool has_changed = std::exchange(held_, held) != held || waits_ == 0;
    return ++waits_ <= waits_max && (has_changed || !engine_.is_quiet());
}

void RoundsWorkload::start_mining() {
    phase_ = Phase::mining;
    if (!table().miner) return convergence_.mine_above(height_before_);
    convergence_.await_above(height_before_);
    host_.user().mine(mining_of_round(table(), round_ - 1));
}

void RoundsWorkload::draw_payments() {
    std::vector<ParticipantId> running;
    for (ParticipantId who = 0; who < engine_.size(); ++who) {
        if (engine_.participant(who) != nullptr) running.push_back(who);
    }
    const Wide most =
        (Wide{settings_.amount_max.value} + settings_.fee_max.value) * settings_.payments_per_round;
    const Amount enough{static_cast<std::uint64_t>(std::min<Wide>(most, UINT64_MAX))};
    const RoundPlan plan = plan_round(planner_, settings_, running, [&](ParticipantId who) {
        return engine_.participant(who)->spendable(enough);
    });
    for (const RoundPayment& payment : plan.payments)
        host_.load().ordered(host_.pay(payment.payer, payment.payee, payment.sum, payment.delay));
    host_.load().skipped(plan.shortage, settings_.payments_per_round - plan.payments.size());
}

void RoundsWorkload::update() {
    if (phase_ != Phase::mining && phase_ != Phase::converging) return;
    const bool is_fault_to_come = host_.faults_to_come();
    if (phase_ == Phase::converging && is_fault_to_come) return convergence_.begin();
    if (const auto miner = phase_ == Phase::mining ? table().miner : std::nullopt) {
        // Nobody else mines while the named miner does, or while a repair may still spread its
        // block.
        const bool may_spread =
            is_fault_to_come && !engine_.is_mining() && engine_.agreement().tips() > 1;
        if (host_.user().is_mining(*miner) || may_spread) return;
    }
    if (!convergence_.is_reached(is_fault_to_come)) return;
    if (phase_ == Phase::mining) {
        end_round();
    } else {
        phase_ = Phase::over;
    }
}

void RoundsWorkload::end_round() {
    host_.round_ended(round_);
    if (round_ < settings_.rounds || host_.wants_more()) {
        phase_ = Phase::resting;
        begin();
    } else {
        end_workload();
    }
}

void RoundsWorkload::end_workload() {
    phase_ = Phase::converging;
    host_.workload_ended();
    convergence_.begin();
}

double RoundsWorkload::progress() const {
    if (settings_.rounds == 0 || is_over()) return 1.0;
    const std::uint32_t done = round_ - (phase_ == Phase::resting ? 0U : 1U);
    const std::uint32_t finished = round_ == 0 ? 0 : std::min(done, settings_.rounds);
    return static_cast<double>(finished) / settings_.rounds;
}

}  // namespace bezant::sim
