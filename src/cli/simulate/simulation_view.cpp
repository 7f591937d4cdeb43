// SPDX-License-Identifier: Apache-2.0
#include "cli/simulate/simulation_view.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "cli/common/run_figures.hpp"
#include "cli/view/simulation_site.hpp"
#include "sim/scenario_file.hpp"
#include "system/files.hpp"
#include "web/run_limits.hpp"

namespace bezant::cli {

namespace {

/// A flag that does more than to set a key of the scenario, and how the page writes it.
struct SpecialFlag {
    std::string_view prefix;
    std::optional<std::string> sim::ScenarioChoice::* flag;
};
constexpr std::array special_flags{
    SpecialFlag{"seed=", &sim::ScenarioChoice::seed},
    SpecialFlag{"participants=", &sim::ScenarioChoice::participants},
    SpecialFlag{"topology=", &sim::ScenarioChoice::topology},
};

/// The choice of the command line as the page writes it.
web::Choice first_choice(const sim::ScenarioChoice& choice) {
    web::Choice first{.scenario = choice.scenario, .settings = {}, .faults = {}, .actions = {}};
    const auto add = [&](std::string_view prefix, const std::optional<std::string>& value) {
        if (value) first.settings.push_back(std::string{prefix} + *value);
    };
    for (const SpecialFlag& special : special_flags) add(special.prefix, choice.*special.flag);
    add("workload.rounds=", choice.rounds);
    add("network.proof_of_work=", choice.proof_of_work);
    add("attack.kind=", choice.attack);
    first.settings.insert(first.settings.end(), choice.settings.begin(), choice.settings.end());
    return first;
}

sim::ScenarioChoice flags_of(const web::Choice& choice) {
    sim::ScenarioChoice flags;
    flags.scenario = choice.scenario;
    for (const std::string& setting : choice.settings) {
        const auto special = std::ranges::find_if(special_flags, [&](const SpecialFlag& flag) {
            return setting.starts_with(flag.prefix);
        });
        if (special == special_flags.end()) {
            flags.settings.push_back(setting);
        } else {
            flags.*special->flag = setting.substr(special->prefix.size());
        }
    }
    return flags;
}

/// Loads a choice as the page writes it.
Result<web::RunSetup> load(const web::Choice& choice, const sim::LoaderAccess& access) {
    const sim::ScenarioChoice flags = flags_of(choice);
    auto loaded = sim::load_scenario(flags, access);
    if (!loaded) return unexpected(as_kind(ErrorKind::input, loaded.error()));
    sim::Scenario& scenario = loaded->scenario;
    if (scenario.model == sim::Model::relay)
        return unexpected(input_error("participants that only relay blocks cannot be shown",
                                      "choose a scenario whose model is \"ledger\""));
    scenario.faults.insert(scenario.faults.end(), choice.faults.begin(), choice.faults.end());
    scenario.actions.insert(scenario.actions.end(), choice.actions.begin(), choice.actions.end());
    if (auto checked = sim::check_scenario(scenario); !checked)
        return unexpected(
            input_error(fmt::format("{}: {}", checked.error().key, checked.error().what),
                        checked.error().advice));
    report::RunSource source = source_of(flags, *loaded);
    // What visitors do is only in the scenario file, which the report contains.
    if (!choice.faults.empty() || !choice.actions.empty())
        source.command = "bezant simulate scenario.toml";
    return web::RunSetup{.scenario = std::move(scenario),
                         .graph = std::move(loaded->topology.graph),
                         .labels = std::move(loaded->topology.labels),
                         .source = std::move(source)};
}

/// Loads what requests choose, within the limits and from these files alone.
SimulationSite::Loader loader_of_requests(KeptFiles& files, const web::RunLimits& limits) {
    files.close();
    const sim::LoaderAccess access{.files = files.reader(),
                                   .admit = [limits](const sim::Scenario& scenario) {
                                       return limits.check(scenario.participants, 0);
                                   }};
    return [access, limits](const web::Choice& choice) -> Result<web::RunSetup> {
        auto setup = load(choice, access);
        if (!setup) return setup;
        const auto within = limits.check(setup->graph.node_count(), setup->graph.edges().size());
        if (!within) return unexpected(within.error());
        return setup;
    };
}

/// Checks the command line's choice, and returns a loader that has its files.
Result<SimulationSite::Loader> loader_after(const web::Choice& first, KeptFiles& files) {
    const auto setup = load(first, {.files = files.reader(), .admit = {}});
    if (!setup) return unexpected(setup.error());
    sim::read_named_files(flags_of(first), files.reader());
    return loader_of_requests(files, web::RunLimits::admitting(setup->graph));
}

}  // namespace

ExitCode view_simulation(const sim::ScenarioChoice& choice, const ViewOptions& options) {
    const web::Choice first = first_choice(choice);
    KeptFiles files{system::read_file};
    auto loader = loader_after(first, files);
    if (!loader) {
        // This failure names the flags as they were typed.
        const auto loaded = sim::load_scenario(choice, {.files = files.reader()});
        return print_failure(loaded ? loader.error() : loaded.error());
    }
    auto site = std::make_unique<SimulationSite>(first, *std::move(loader));
    const auto served = serve_page(std::move(site), options);
    return served ? ExitCode::good : print_failure(served.error());
}

}  // namespace bezant::cli
