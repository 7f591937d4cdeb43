// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/workload_rounds.hpp"

#include <algorithm>
#include <utility>

#include "core/base/wide.hpp"
#include "sim/workload/round_payments.hpp"

namespace bezant::sim {

namespace {

/// The time before each round. Before the first one, participants connect in it.
constexpr Duration pause = seconds(1);

enum Step : std::uint64_t { start_of_round, start_of_mining };

}  // namespace

RoundsWorkload::RoundsWorkload(const WorkloadSettings& settings, PaymentPlanner planner,
                               Engine& engine, WorkloadHost& host)
    : settings_(settings),
      planner_(std::move(planner)),
      engine_(engine),
      host_(host),
      convergence_(engine) {}

void RoundsWorkload::begin() {
    engine_.schedule_for_world(engine_.timeline().now() + pause, WorkloadDue{start_of_round});
}

void RoundsWorkload::step(std::uint64_t number) {
    if (number == start_of_round) return start_round();
    phase_ = Phase::mining;
    convergence_.mine_above(height_before_);
}

void RoundsWorkload::start_round() {
    phase_ = Phase::paying;
    ++round_;
    height_before_ = engine_.agreement().best_height();
    host_.round_started(round_);
    plan_payments();
    engine_.schedule_for_world(engine_.timeline().now() + settings_.spread_time,
                               WorkloadDue{start_of_mining});
}

void RoundsWorkload::plan_payments() {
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
    for (const RoundPayment& payment : plan.payments) {
        host_.pay(PaymentSource::workload, payment.payer, payment.payee, payment.sum,
                  engine_.timeline().now() + payment.delay);
    }
    host_.load().skipped(PaymentSource::workload, plan.shortage,
                         settings_.payments_per_round - plan.payments.size());
}

void RoundsWorkload::update() {
    if (phase_ != Phase::mining && phase_ != Phase::converging) return;
    const bool is_fault_to_come = host_.faults_to_come();
    if (phase_ == Phase::converging && is_fault_to_come) return convergence_.begin();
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
        phase_ = Phase::converging;
        host_.workload_ended();
        convergence_.begin();
    }
}

double RoundsWorkload::progress() const {
    if (settings_.rounds == 0 || is_over()) return 1.0;
    const std::uint32_t done = round_ - (phase_ == Phase::resting ? 0U : 1U);
    const std::uint32_t finished = round_ == 0 ? 0 : std::min(done, settings_.rounds);
    return static_cast<double>(finished) / settings_.rounds;
}

}  // namespace bezant::sim
