// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "lab/stages.hpp"
#include "web/run_loader.hpp"

namespace bezant::lab {

/// Returns what the page chooses to show the run of a simulated stage.
[[nodiscard]] web::Choice choice_of(Stage stage, std::uint64_t seed);

/// Returns a loader for the page. A choice of that stage, with any seed and with the visitor's
/// faults and actions, has the student's node in it. Other choices have only Bezant's nodes, and
/// a warning that says so. A mistake of the node ends the run.
[[nodiscard]] web::Loader loader_of(Stage stage, Launcher launcher);

}  // namespace bezant::lab
