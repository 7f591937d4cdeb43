// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "sim/scenario/scenario_values.hpp"

namespace bezant::sim {

// The words among which some keys of a scenario choose.

[[nodiscard]] ValueKind<TargetSchedule> schedules();
[[nodiscard]] ValueKind<ProofOfWork> proofs();
[[nodiscard]] ValueKind<BlockRelay> block_relays();
[[nodiscard]] ValueKind<Model> models();
[[nodiscard]] ValueKind<LatencyKind> latency_kinds();
[[nodiscard]] ValueKind<std::string> networks();
[[nodiscard]] ValueKind<AttackKind> attacks();
[[nodiscard]] ValueKind<RelayPush> relay_pushes();
/// A list of them, or a single one.
[[nodiscard]] ValueKind<std::vector<DeviationKind>> deviation_kinds();

}  // namespace bezant::sim
