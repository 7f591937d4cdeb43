// SPDX-License-Identifier: Apache-2.0
#include "web/start_json.hpp"

#include "core/text/json.hpp"
#include "core/version/version.hpp"
#include "sim/attacks/make_attack.hpp"
#include "sim/scenario_file.hpp"

namespace bezant::web {

namespace {

/// Those that can be shown: with complete participants, and short enough.
json::array scenarios() {
    constexpr std::uint32_t shown_participants_max = 1'000;
    json::array list;
    for (const sim::BuiltInFile& file : sim::built_in_files()) {
        if (!file.name.ends_with(".toml")) continue;
        const auto scenario = sim::scenario_from_toml(file.text, file.name);
        if (!scenario || scenario->name.empty() || scenario->model != sim::Model::ledger ||
            scenario->participants > shown_participants_max)
            continue;
        list.push_back(json::object{{"name", file.name.substr(0, file.name.size() - 5)},
                                    {"meaning", scenario->description}});
    }
    return list;
}

json::array attacks() {
    json::array list;
    for (const sim::AttackHelp& help : sim::attack_help())
        list.push_back(json::object{{"name", help.name}, {"meaning", help.meaning}});
    return list;
}

json::array keys() {
    json::array list;
    for (const sim::ScenarioKey& key : sim::scenario_keys()) {
        list.push_back(json::object{{"name", key.path},
                                    {"type", key.type},
                                    {"meaning", key.meaning},
                                    {"value", key.default_text}});
    }
    return list;
}

}  // namespace

std::string start_in_json(const Choice& first, WorldKind kind) {
    return json_text(
        json::object{{"kind", kind == WorldKind::simulation ? "simulation" : "nodes"},
                     {"version", program_version()},
                     {"choice",
                      {{"scenario", first.scenario},
                       {"settings", json::array(first.settings.begin(), first.settings.end())},
                       {"actions", json::array{}}}},
                     {"scenarios", scenarios()},
                     {"attacks", attacks()},
                     {"keys", keys()}});
}

}  // namespace bezant::web
