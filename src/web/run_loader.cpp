// SPDX-License-Identifier: Apache-2.0
#include "web/run_loader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/version/version.hpp"
#include "sim/attacks/support/tie_network.hpp"
#include "sim/scenario_file.hpp"
#include "study/report/run_source.hpp"
#include "study/report/text_style.hpp"

namespace bezant::web {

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

/// Whether the settings name a file of names, such as a class list. The author of a scenario, in
/// contrast, chooses names and attackers together.
bool has_list_of_people(const Choice& choice, const sim::Scenario& scenario) {
    return !scenario.names.file.empty() &&
           std::ranges::any_of(choice.settings,
                               [](const std::string& one) { return one.starts_with("names="); });
}

/// Gives each attacker a name that is not among the labels, and adds a doubt that says so.
void replace_attackers(sim::LoadedScenario& loaded) {
    std::vector<std::string>& labels = loaded.topology.labels;
    if (labels.empty()) return;
    for (const std::uint32_t who : sim::attackers_of(loaded.scenario.attack)) {
        std::string name = "Robot";
        for (int number = 2; std::ranges::count(labels, name) > 0; ++number)
            name = fmt::format("Robot {}", number);
        loaded.doubts.push_back(
            fmt::format("Nobody on your list attacks: {} takes the place of {} in this run", name,
                        labels[who]));
        labels[who] = std::move(name);
    }
}

/// Adds the visitor's orders to a scenario's tables, and returns their places there.
std::vector<OrderPlace> add_orders(const Choice& choice, sim::Scenario& scenario) {
    std::vector<OrderPlace> places;
    for (const auto& order : choice.orders) {
        if (const auto* fault = std::get_if<sim::Fault>(&order)) {
            places.emplace_back(sim::OrderSource::fault, scenario.faults.size());
            scenario.faults.push_back(*fault);
        } else {
            places.emplace_back(sim::OrderSource::action, scenario.actions.size());
            scenario.actions.push_back(std::get<sim::Action>(order));
        }
    }
    return places;
}

}  // namespace

RunLimits RunLimits::admitting(const sim::Graph& graph) {
    const RunLimits usual;
    return {.participants_max = std::max<std::size_t>(usual.participants_max, graph.node_count()),
            .links_max = std::max(usual.links_max, graph.edges().size())};
}

Result<void> RunLimits::check(std::size_t participants, std::size_t links) const {
    const auto too_many = [](std::size_t count, std::size_t most, std::string_view what) {
        return unexpected(
            input_error(fmt::format("this run has {} {}, and the page allows {}",
                                    report::grouped(count), what, report::grouped(most)),
                        "choose fewer, or choose this network on the command line"));
    };
    if (participants > participants_max)
        return too_many(participants, participants_max, "participants");
    if (links > links_max) return too_many(links, links_max, "links");
    return {};
}

FileReader reader_with(const VisitorFiles& files, FileReader others) {
    return [&files, others = std::move(others)](const std::string& path,
                                                std::size_t bytes_max) -> Result<Bytes> {
        const auto file = files.find(path.substr(path.find_last_of("/\\") + 1));
        if (file == files.end()) return others(path, bytes_max);
        if (file->second.size() > bytes_max) return unexpected(oversized_file(path, bytes_max));
        return file->second;
    };
}

Choice choice_of(const sim::ScenarioChoice& flags) {
    Choice choice{.scenario = flags.scenario};
    const auto add = [&](std::string_view prefix, const std::optional<std::string>& value) {
        if (value) choice.settings.push_back(std::string{prefix} + *value);
    };
    for (const SpecialFlag& special : special_flags) add(special.prefix, flags.*special.flag);
    add("workload.rounds=", flags.rounds);
    add("network.proof_of_work=", flags.proof_of_work);
    add("difficulty=", flags.difficulty);
    add("attack.kind=", flags.attack);
    choice.settings.insert(choice.settings.end(), flags.settings.begin(), flags.settings.end());
    return choice;
}

sim::ScenarioChoice flags_of(const Choice& choice) {
    sim::ScenarioChoice flags;
    flags.scenario = choice.scenario;
    flags.are_flags = !choice.is_from_page;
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

Result<RunSetup> load_run(const Choice& choice, const sim::LoaderAccess& access) {
    const sim::ScenarioChoice flags = flags_of(choice);
    auto loaded = sim::load_scenario(
        flags, {.files = reader_with(choice.files, access.files), .admit = access.admit});
    if (!loaded) return unexpected(as_kind(ErrorKind::input, loaded.error()));
    sim::Scenario& scenario = loaded->scenario;
    if (scenario.model == sim::Model::relay)
        return unexpected(input_error("participants that only relay blocks cannot be shown",
                                      "choose a scenario whose model is \"ledger\""));
    std::vector<OrderPlace> orders = add_orders(choice, scenario);
    if (auto checked = sim::check_scenario(scenario); !checked)
        return unexpected(
            input_error(fmt::format("{}: {}", checked.error().key, checked.error().what),
                        checked.error().advice));
    if (has_list_of_people(choice, scenario)) replace_attackers(*loaded);
    report::RunSource source = report::source_of(flags, *loaded, program_version());
    // The visitor's orders and files are only in the scenario file, which the report contains.
    source.needs_scenario_file = !choice.orders.empty() || !choice.files.empty();
    if (source.needs_scenario_file) source.command = "bezant simulate scenario.toml";
    loaded->idle.clear();  // the page itself sets keys that change nothing, as in a comparison
    if ((flags.topology || !scenario.topology.neighbours.empty()) &&
        sim::does_attack_replace_network(scenario))
        loaded->doubts.emplace_back(
            "Your links are not in this run: the attack makes its own network");
    auto warnings = sim::warnings_of(*loaded);
    return RunSetup{.scenario = std::move(scenario),
                    .graph = std::move(loaded->topology.graph),
                    .labels = std::move(loaded->topology.labels),
                    .source = std::move(source),
                    .warnings = std::move(warnings),
                    .control = choice.control,
                    .orders = std::move(orders)};
}

Loader loader_of_requests(KeptFiles files, const RunLimits& limits) {
    files.close();
    const sim::LoaderAccess access{.files = files.reader(),
                                   .admit = [limits](const sim::Scenario& scenario) {
                                       return limits.check(scenario.participants, 0);
                                   }};
    return [access, limits](const Choice& choice) -> Result<RunSetup> {
        auto setup = load_run(choice, access);
        if (!setup) return setup;
        const auto within = limits.check(setup->graph.node_count(), setup->graph.edges().size());
        if (!within) return unexpected(within.error());
        return setup;
    };
}

}  // namespace bezant::web
