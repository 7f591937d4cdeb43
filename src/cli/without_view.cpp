// SPDX-License-Identifier: Apache-2.0
// Takes the place of the page's server in the program that is built first
// (cmake/BezantProgram.cmake).
#include "cli/simulate/simulation_view.hpp"

namespace bezant::cli {

Result<void> view_simulation(const sim::ScenarioChoice& /*choice*/,
                             const ViewOptions& /*options*/) {
    return unexpected(environment_error("this part of the program has no page",
                                        "use ./run --view, which builds the page"));
}

Result<void> work_for_view() { return view_simulation({}, {}); }

}  // namespace bezant::cli
