// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "lab/stages.hpp"

namespace bezant::lab {

/// Does what `run_stage` does, for stage 7 or 8.
[[nodiscard]] Result<StageResult> run_simulated_stage(Stage stage, std::uint64_t seed,
                                                      const Launcher& launcher);

}  // namespace bezant::lab
