// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/workload_stream.hpp"

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"
#include "sim/workload/sized_payments.hpp"

namespace bezant::sim {

namespace {

enum StreamStep : std::uint64_t { payment, time_is_up, own_workload };

/// How many random participants are tried as payers of a payment. If all have too little to spend,
/// the payment is left out.
constexpr int payers_tried_max = 16;

Duration mean_pause_of(const WorkloadSettings& settings) {
    return Duration{seconds(1'000).microseconds / settings.payments_per_1000_seconds};
}

}  // namespace

StreamWorkload::StreamWorkload(const Scenario& scenario, PaymentPlanner planner, Engine& engine,
                               WorkloadHost& host)
    : settings_(scenario.workload),
      has_own_workload_(scenario.own.workload),
      change_min_(change_min_of(scenario)),
      planner_(std::move(planner)),
      engine_(engine),
      host_(host),
      convergence_(engine) {
    CHECK(settings_.blocks > 0 || settings_.duration > Duration{}, "a stream has an end");
}

void StreamWorkload::begin() {
    engine_.switch_mining(true);
    schedule_payment();
    if (has_own_workload_) schedule_own(Duration{});
    if (settings_.duration > Duration{}) {
        engine_.schedule_for_world(engine_.timeline().now() + settings_.duration,
                                   WorkloadDue{time_is_up});
    }
}

/// Draws the time from one payment to the next.
Duration StreamWorkload::pause() { return planner_.random().exponential(mean_pause_of(settings_)); }

void StreamWorkload::schedule_payment() {
    if (settings_.payments_per_1000_seconds == 0) return;
    if (settings_.payments_max != 0 && payments_ >= settings_.payments_max) return;
    engine_.schedule_for_world(engine_.timeline().now() + pause(), WorkloadDue{payment});
}

void StreamWorkload::schedule_own(std::optional<Duration> after) {
    has_own_workload_ = after.has_value();
    if (after)
        engine_.schedule_for_world(engine_.timeline().now() + *after, WorkloadDue{own_workload});
}

void StreamWorkload::step(std::uint64_t number) {
    if (phase_ != Phase::streaming) return;
    if (number == payment) {
        pay();
        schedule_payment();
    } else if (number == own_workload) {
        schedule_own(host_.run_own_workload());
    }
}

void StreamWorkload::pay() {
    const auto planned = next_payment();
    if (!planned) return host_.load().skipped(planned.error());
    ++payments_;
    host_.load().ordered(host_.pay(planned->payer, planned->payee, planned->sum, {}));
    // The load lasts until the next payment would be due, so that the last one is within it.
    if (payments_ == settings_.payments_max && !has_own_workload_)
        host_.load().close(engine_.timeline().now() + mean_pause_of(settings_));
}

Result<StreamWorkload::Planned, Unpaid> StreamWorkload::next_payment() {
    Unpaid reason = Unpaid::no_payer;
    for (int i = 0; i < payers_tried_max; ++i) {
        const auto payer = static_cast<ParticipantId>(planner_.random().below(engine_.size()));
        const auto planned = payment_of(payer);
        if (planned) return planned;
        if (planned.error() != Unpaid::no_payer) reason = planned.error();
    }
    return unexpected{reason};
}

Result<StreamWorkload::Planned, Unpaid> StreamWorkload::payment_of(ParticipantId payer) {
    const Participant* participant = engine_.participant(payer);
    if (participant == nullptr || planner_.is_excluded(payer)) return unexpected{Unpaid::no_payer};
    const auto sum = planner_.sum(funds_of(*participant));
    if (!sum) return unexpected{Unpaid::no_funds};
    const auto payee = planner_.payee(payer, PaymentPlanner::Distance::any);
    if (!payee) return unexpected{Unpaid::no_payee};
    return Planned{.payer = payer, .payee = *payee, .sum = *sum};
}

/// A payment of a set size has only the largest coin, and needs some change.
Amount StreamWorkload::funds_of(const Participant& payer) const {
    if (change_min_ > Amount{})
        return checked_subtract(payer.spendable(Amount{1}), change_min_).value_or(Amount{});
    const auto most = checked_add(settings_.amount_max, settings_.fee_max);
    return payer.spendable(most.value_or(Amount{UINT64_MAX}));
}

bool StreamWorkload::has_reached_end() const {
    const bool long_enough =
        settings_.blocks > 0 && engine_.agreement().best_height().value >= settings_.blocks;
    const Timeline& timeline = engine_.timeline();
    const bool time_over =
        settings_.duration > Duration{} && timeline.now() - timeline.start() >= settings_.duration;
    return time_over ||
           (long_enough && timeline.now() - timeline.start() >= settings_.duration_min);
}

void StreamWorkload::update() {
    if (phase_ == Phase::streaming && has_reached_end() && !host_.wants_more()) {
        phase_ = Phase::converging;
        host_.workload_ended();
        convergence_.begin();
    }
    if (phase_ != Phase::converging) return;
    if (host_.faults_to_come()) return convergence_.begin();
    if (convergence_.is_reached(false)) phase_ = Phase::over;
}

double StreamWorkload::progress() const {
    if (is_over()) return 1.0;
    const Duration elapsed = engine_.timeline().now() - engine_.timeline().start();
    double reached = 0.0;
    if (settings_.blocks > 0) {
        reached = static_cast<double>(engine_.agreement().best_height().value) / settings_.blocks;
    }
    if (settings_.duration > Duration{}) {
        reached = std::max(reached, static_cast<double>(elapsed.microseconds) /
                                        static_cast<double>(settings_.duration.microseconds));
    }
    return std::min(reached, 1.0);
}

}  // namespace bezant::sim
