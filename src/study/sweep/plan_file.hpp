// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "sim/scenario_file.hpp"
#include "study/sweep/plan.hpp"

namespace bezant::sweep {

/// Changes to a plan from the command line, as they were written there.
struct PlanChanges {
    std::optional<std::string> seeds;
    std::vector<std::string> settings;    ///< KEY=VALUE, for all runs
    std::vector<std::string> grid{};      ///< KEY=VALUE,VALUE,…; it replaces the plan's values
    std::vector<std::string> measures{};  ///< they replace the plan's
};

/// Reads a plan (docs/sweeps.md). `source` is the name of the text in errors, such as a file's
/// name. Each key of the scenario is checked on its own; whether the scenario of a cell can run is
/// not checked.
[[nodiscard]] Result<Plan> plan_from_toml(std::string_view text, std::string_view source,
                                          const PlanChanges& changes = {});

}  // namespace bezant::sweep
