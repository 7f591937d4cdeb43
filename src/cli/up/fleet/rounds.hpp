// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "cli/up/fleet/fleet.hpp"
#include "sim/observer.hpp"
#include "sim/summary.hpp"

namespace bezant::fleet {

/// Makes the payments outside of rounds that users have asked for since the last call, and returns
/// their number. It is called often.
using OtherPayments = std::function<std::uint64_t()>;

/// Runs the rounds of a fleet's scenario as a simulation would. In each round some participants
/// pay, all receive the payments, and all mine until everyone agrees on a longer chain. The graph
/// is the fleet's. Observers are notified when a round starts, and of its events when it has ended.
///
/// `pay_others` may be null. It is called while the nodes mine, and a round also ends only when its
/// payments are confirmed.
///
/// At the end, all payments are recomputed in a plain table, and the balances of the wallets must
/// agree with it.
[[nodiscard]] Result<sim::Summary> run_rounds(Fleet& fleet, const sim::Graph& graph,
                                              const std::vector<sim::Observer*>& observers,
                                              const OtherPayments& pay_others = {});

/// Keeps the nodes running after the rounds, in which all payments were confirmed. Whenever
/// `pay_others` has paid, all mine until these payments are confirmed, too. Returns when a node
/// fails or the user stops the fleet.
[[nodiscard]] Error mine_on_demand(Fleet& fleet, const OtherPayments& pay_others);

}  // namespace bezant::fleet
