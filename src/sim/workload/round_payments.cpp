// SPDX-License-Identifier: Apache-2.0
#include "sim/workload/round_payments.hpp"

#include <map>

#include "core/base/result.hpp"

namespace bezant::sim {

namespace {

using Distance = PaymentPlanner::Distance;

/// Plans a payment. Fails if the payer has too little, or there is nobody to pay.
Result<RoundPayment, Unpaid> plan_payment(PaymentPlanner& planner, const WorkloadSettings& settings,
                                          ParticipantId payer, Amount spendable,
                                          Distance distance) {
    const auto payee = planner.payee(payer, distance);
    if (!payee) return unexpected{Unpaid::no_payee};
    const auto sum = planner.sum(spendable);
    if (!sum) return unexpected{Unpaid::no_funds};
    const Duration delay{planner.random().between(0, settings.spread_time.microseconds / 3)};
    return RoundPayment{.payer = payer, .payee = *payee, .sum = *sum, .delay = delay};
}

}  // namespace

RoundPlan plan_round(PaymentPlanner& planner, const WorkloadSettings& settings,
                     std::vector<ParticipantId> running,
                     const std::function<Amount(ParticipantId)>& spendable) {
    planner.random().shuffle(running);
    std::erase_if(running, [&](ParticipantId who) { return planner.is_excluded(who); });
    RoundPlan plan;
    std::map<ParticipantId, Amount> left;
    bool far_paid = settings.hops_max == 1;
    // A payer that has paid queues again.
    for (std::size_t turn = 0;
         turn < running.size() && plan.payments.size() < settings.payments_per_round; ++turn) {
        const ParticipantId payer = running[turn];
        const auto [money, is_new] = left.try_emplace(payer);
        if (is_new) money->second = spendable(payer);
        auto payment = plan_payment(planner, settings, payer, money->second,
                                    far_paid ? Distance::any : Distance::two_hops);
        if (!payment && !far_paid) {
            payment = plan_payment(planner, settings, payer, money->second, Distance::any);
        } else {
            far_paid = true;
        }
        if (!payment) {
            plan.shortage = payment.error();
            continue;
        }
        money->second.value -= payment->sum.amount.value + payment->sum.fee.value;
        plan.payments.push_back(*payment);
        running.push_back(payer);
    }
    return plan;
}

}  // namespace bezant::sim
