// SPDX-License-Identifier: Apache-2.0
#include "cli/simulate/simulation_view.hpp"

#include <memory>
#include <utility>

#include "cli/view/simulation_site.hpp"
#include "cli/view/view_server.hpp"
#include "system/files.hpp"
#include "web/run_loader.hpp"

namespace bezant::cli {

Result<void> view_simulation(const sim::ScenarioChoice& choice, const ViewOptions& options) {
    const web::Choice first = web::choice_of(choice);
    const KeptFiles files{system::read_named_file};
    auto setup = web::load_run(first, {.files = files.reader()});
    if (!setup) {
        // This failure names the flags as they were typed.
        const auto loaded = sim::load_scenario(choice, {.files = files.reader()});
        return unexpected(loaded ? setup.error() : loaded.error());
    }
    sim::read_named_files(web::flags_of(first), files.reader());
    // The server does not keep the network: each run would inherit it.
    const auto limits = web::RunLimits::admitting(sim::Graph{std::move(setup->graph)});
    return serve_page(
        std::make_unique<SimulationSite>(first, web::loader_of_requests(files, limits)), options,
        web::choice_bytes_max);
}

}  // namespace bezant::cli
