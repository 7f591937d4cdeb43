// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/up/fleet/fleet.hpp"
#include "sim/summary.hpp"

namespace bezant::fleet {

/// Counts the payments in the chain that most nodes follow. Linear in its blocks.
[[nodiscard]] std::uint64_t confirmed_payments(const ObservedFleet& world);

/// Summarises the state of a fleet that is idle, after this number of payments. Fields that only a
/// simulation has (digest, events, messages) stay empty.
[[nodiscard]] Result<sim::Summary> summarise(Fleet& fleet, std::uint64_t payments);

}  // namespace bezant::fleet
