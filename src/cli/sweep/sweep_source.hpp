// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/common/failure.hpp"
#include "study/sweep/plan_file.hpp"
#include "study/sweep/sweep.hpp"

namespace bezant::cli {

/// The plan that the command line chooses, and its changes. Values are as the user wrote them.
struct SweepChoice {
    /// A built-in plan or scenario, or a file with either. Empty: the plan "latency" or, with a
    /// grid, the scenario "classroom".
    std::string file;
    sweep::PlanChanges changes;

    [[nodiscard]] std::string source() const {
        return !file.empty() ? file : changes.grid.empty() ? "latency" : "classroom";
    }
};

struct PlanHelp {
    std::string name;
    std::string description;
};

/// Names and descriptions of the plans that are part of the program.
[[nodiscard]] std::vector<PlanHelp> built_in_plans();

/// The name of a plan: its file name without folder and extensions.
[[nodiscard]] std::string plan_name(const std::string& file);

/// Reads the plan, applies the changes of the command line, and returns a task that can run it.
[[nodiscard]] Result<sweep::Task> load_sweep(const SweepChoice& choice);

}  // namespace bezant::cli
