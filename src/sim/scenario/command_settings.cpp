// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario/command_settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/scenario_file.hpp"
#include "sim/topology/topology_spec.hpp"

namespace bezant::sim {

namespace {

constexpr std::string_view stand_in_topology = "barabasi-albert:2";

bool sets_neighbours(const Settings& settings) {
    return std::ranges::any_of(
        settings, [](const Setting& setting) { return setting.key.starts_with("neighbours"); });
}

}  // namespace

std::string written(const ScenarioChoice& choice, std::string_view flag, std::string_view key,
                    std::string_view value) {
    return choice.are_flags ? fmt::format("--{} {}", flag, value)
                            : fmt::format("{}={}", key, value);
}

Result<Settings> settings_of(const ScenarioChoice& choice, const std::string& named_attack) {
    Settings settings;
    const auto flag = [&](std::string_view name, std::string_view key, const auto& value) {
        if (value)
            settings.push_back({std::string{key}, *value, written(choice, name, key, *value)});
    };
    flag("seed", "seed", choice.seed);
    flag("participants", "participants", choice.participants);
    flag("rounds", "workload.rounds", choice.rounds);
    flag("pow", "network.proof_of_work", choice.proof_of_work);
    flag("difficulty", "difficulty", choice.difficulty);
    flag("attack", "attack.kind", choice.attack);
    if (!choice.attack && !named_attack.empty())
        settings.push_back({"attack.kind", named_attack, named_attack});
    for (const std::string& setting : choice.settings) {
        const std::size_t sign = setting.find('=');
        const std::string flag_name = choice.are_flags ? "--set " : "";
        if (sign == std::string::npos) {
            return unexpected(input_error(flag_name + setting + ": this is not KEY=VALUE",
                                          "write for example " + flag_name + "link.loss=0.01"));
        }
        settings.push_back(
            {setting.substr(0, sign), setting.substr(sign + 1), flag_name + setting});
    }
    return settings;
}

Result<void> set_keys(Scenario& scenario, const Settings& settings,
                      const ParticipantLookup& names) {
    for (const Setting& setting : settings) {
        const auto done =
            set_scenario_key(scenario, setting.key, setting.value, setting.written, names);
        if (!done) return unexpected(done.error());
    }
    return {};
}

const Setting* flag_of(std::string_view key, const Settings& settings) {
    const auto set = std::ranges::find(settings.rbegin(), settings.rend(), key, &Setting::key);
    return set == settings.rend() ? nullptr : &*set;
}

void replace_other_network(Scenario& scenario, const ScenarioChoice& choice,
                           const Settings& settings) {
    TopologySettings& topology = scenario.topology;
    const bool sets_generator = flag_of("topology.generator", settings) != nullptr;
    const bool sets_file = flag_of("topology.file", settings) != nullptr;
    if (sets_generator && !sets_file && !topology.generator.empty()) topology.file.clear();
    if (sets_file && !sets_generator && !topology.file.empty()) topology.generator.clear();
    if (!sets_generator && !sets_file && !choice.topology) {
        if (sets_neighbours(settings)) topology.generator = topology.file = "";
        return;
    }
    const auto listed = topology_from_adjacency(std::exchange(topology.neighbours, {}));
    if (!listed || listed->graph.node_count() == 0) return;
    if (flag_of("participants", settings) == nullptr)
        scenario.participants = listed->graph.node_count();
    if (!is_key_set(scenario, "names")) scenario.names.list = listed->labels;
}

void choose_topology(Scenario& scenario, const ScenarioChoice& choice, bool changes_number,
                     std::vector<std::string>& remarks) {
    if (choice.topology) {
        const bool is_generator = !choice.topology->empty() && names_generator(*choice.topology);
        scenario.topology.generator = is_generator ? *choice.topology : "";
        scenario.topology.file = is_generator ? "" : *choice.topology;
    } else if (changes_number && !scenario.topology.file.empty()) {
        scenario.topology.generator = scenario.participants > 2 ? stand_in_topology : "line";
        remarks.push_back(fmt::format(
            "the scenario's network file, {}, is made for another number of "
            "participants; using {} for {}",
            scenario.topology.file, scenario.topology.generator, scenario.participants));
        scenario.topology.file.clear();
    }
}

bool follows_network(const Scenario& scenario, const ScenarioChoice& choice,
                     const Settings& settings) {
    if (flag_of("participants", settings) != nullptr) return false;
    const auto& given = scenario.keys_given;
    return choice.topology || flag_of("topology.file", settings) != nullptr ||
           sets_neighbours(settings) || std::ranges::find(given, "participants") == given.end();
}

}  // namespace bezant::sim
