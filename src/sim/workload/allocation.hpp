// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "sim/scenario.hpp"

namespace bezant::sim {

/// Whether the scenario asks for a stream, and its attack does not turn that into rounds.
[[nodiscard]] bool runs_as_stream(const Scenario& scenario);

/// Whether the scenario runs in rounds, which its attack does not turn into a stream.
[[nodiscard]] bool runs_in_rounds(const Scenario& scenario);

/// Whether a round draws payments, because no [[round]] table lists them.
[[nodiscard]] bool do_rounds_draw_payments(const Scenario& scenario);

/// Returns the mean time between blocks at the first target, or the schedule's if that is longer.
[[nodiscard]] Duration expected_block_interval(const Scenario& scenario);

/// Returns how many blocks a stream has at that pace until one of its limits ends it.
[[nodiscard]] double expected_blocks(const Scenario& scenario);

/// With `network.currency`, removes all fees, and lets the workload pay whole hundredths.
void suit_currency(Scenario& scenario);

/// Returns `finality.stall_min`, or its default: a time that a healthy network seldom needs.
[[nodiscard]] Duration stall_min_of(const Scenario& scenario);

/// Returns `network.allocation`, or more if the workload or the attack needs that. It is never
/// more in a scenario with [[round]] tables or balances.
[[nodiscard]] Amount allocation_for_workload(const Scenario& scenario);

/// Raises `network.allocation` and `network.allocation_coins` to what the workload needs, except
/// where the scenario sets them. A payment holds its coin until a block confirms it, so a workload
/// needs as many coins as payments can wait at once, also during an outage. It gives at most a
/// million coins in all.
void allocate_for_workload(Scenario& scenario);

}  // namespace bezant::sim
