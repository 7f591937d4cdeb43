// SPDX-License-Identifier: Apache-2.0
#include "cli/simulate/simulation_view.hpp"

#include <memory>
#include <utility>

#include "cli/view/scenario_briefing.hpp"
#include "cli/view/simulation_site.hpp"
#include "cli/view/view_server.hpp"
#include "system/files.hpp"
#include "system/os/machine.hpp"
#include "web/run_loader.hpp"

namespace bezant::cli {

Result<void> view_simulation(const sim::ScenarioChoice& choice, const ViewOptions& options) {
    const web::Choice first = web::choice_of(choice);
    const KeptFiles files{system::read_named_file};
    auto briefing = scenario_briefing(first, files.reader());
    if (!briefing) {
        // This failure names the flags as they were typed.
        const auto loaded = sim::load_scenario(choice, {.files = files.reader()});
        return unexpected(loaded ? briefing.error() : loaded.error());
    }
    RunOrder order{.command = {system::utf8_of(system::own_program()), "simulate", "--view-worker"},
                   .briefing = *std::move(briefing)};
    return serve_page(std::make_unique<SimulationSite>(first, std::move(order)), options,
                      web::choice_bytes_max);
}

Result<void> work_for_view() { work_on_run(scenario_loader); }

}  // namespace bezant::cli
