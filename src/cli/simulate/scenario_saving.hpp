// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>

#include "core/base/result.hpp"
#include "sim/scenario/scenario_source.hpp"

namespace bezant::cli {

/// Writes the scenario of a run as one file (sim::saved_scenario). Its first line has a hash of the
/// rest. A file at this path is replaced only if that hash still fits it, so no edit is ever lost.
[[nodiscard]] Result<void> save_scenario(const sim::LoadedScenario& loaded,
                                         const std::filesystem::path& path);

}  // namespace bezant::cli
