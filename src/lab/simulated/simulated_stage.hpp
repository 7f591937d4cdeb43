// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "lab/stages.hpp"

namespace bezant::lab {

/// Runs the simulation of stage 7 or 8. The result has no rules. Fails only if the node cannot be
/// started.
[[nodiscard]] Result<StageResult> run_simulation(Stage stage, std::uint64_t seed,
                                                 const Launcher& launcher);

}  // namespace bezant::lab
