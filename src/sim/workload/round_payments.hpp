// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <vector>

#include "core/base/time.hpp"
#include "sim/deviations/load_census.hpp"
#include "sim/workload/payment_planner.hpp"

namespace bezant::sim {

/// A payment of a round.
struct RoundPayment {
    ParticipantId payer = 0;
    ParticipantId payee = 0;
    PaymentPlanner::Sum sum;
    Duration delay;  ///< from the start of the round
};

struct RoundPlan {
    std::vector<RoundPayment> payments;
    Unpaid shortage = Unpaid::no_payer;  ///< the reason, if they are fewer than were asked for
};

/// Plans the payments of a round: as many as the settings ask for, as far as the running
/// participants can pay. These take turns in a random order. At least one payment goes to a
/// neighbour's neighbour, if the settings allow it. The payments are made at random moments in the
/// first third of the time in which they spread.
[[nodiscard]] RoundPlan plan_round(PaymentPlanner& planner, const WorkloadSettings& settings,
                                   std::vector<ParticipantId> running,
                                   const std::function<Amount(ParticipantId)>& spendable);

}  // namespace bezant::sim
