// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/common/view_options.hpp"
#include "sim/scenario/scenario_source.hpp"

namespace bezant::cli {

/// Shows simulations in a browser, beginning with this one, until the user ends the program.
[[nodiscard]] Result<void> view_simulation(const sim::ScenarioChoice& choice,
                                           const ViewOptions& options);

/// Makes this process the worker of one of that page's runs. Returns only after a failure.
[[nodiscard]] Result<void> work_for_view();

}  // namespace bezant::cli
