// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <vector>

#include "core/base/time.hpp"
#include "sim/workload/payment_planner.hpp"

namespace bezant::sim {

/// A payment of a round.
struct RoundPayment {
    ParticipantId payer = 0;
    ParticipantId payee = 0;
    PaymentPlanner::Sum sum;
    Duration delay;  ///< from the start of the round
};

/// Plans the payments of a round: as many as the settings ask for, each by another running
/// participant, as far as they can pay. At least one goes to a neighbour's neighbour, if the
/// settings allow it. The payments are made at random moments in the first third of the time in
/// which they spread.
[[nodiscard]] std::vector<RoundPayment> plan_round(
    PaymentPlanner& planner, const WorkloadSettings& settings, std::vector<ParticipantId> running,
    const std::function<Amount(ParticipantId)>& spendable);

}  // namespace bezant::sim
