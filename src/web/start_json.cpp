// SPDX-License-Identifier: Apache-2.0
#include "web/start_json.hpp"

#include <algorithm>

#include "core/text/json.hpp"
#include "core/version/version.hpp"
#include "sim/attacks/make_attack.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/scenario_file.hpp"
#include "study/report/plain_numbers.hpp"
#include "web/calculation.hpp"
#include "web/recording.hpp"

namespace bezant::web {

namespace {

/// Estimates how many events and transfers a run has: some for each participant and each block or
/// payment.
double records_of(const sim::Scenario& scenario) {
    const sim::WorkloadSettings& workload = scenario.workload;
    double blocks = workload.rounds;
    double payments = blocks * workload.payments_per_round;
    if (workload.kind == sim::WorkloadKind::stream) {
        const double interval = hashes_per_block(sim::parameters_of(scenario, {}).first_target()) /
                                static_cast<double>(scenario.mining.hash_rate);
        blocks = workload.blocks > 0 ? workload.blocks
                                     : report::seconds_of(workload.duration) / interval;
        payments = blocks * interval * workload.payments_per_1000_seconds / 1'000;
        if (workload.payments_max > 0) payments = std::min<double>(payments, workload.payments_max);
    }
    return scenario.participants * (4 * blocks + 2 * payments);
}

/// Those that can be shown to their end, also if the estimate is half of the truth.
json::array scenarios() {
    json::array list;
    for (const sim::BuiltInFile& file : sim::built_in_files()) {
        if (!file.name.ends_with(".toml")) continue;
        const auto scenario = sim::scenario_from_toml(file.text, file.name);
        if (!scenario || scenario->name.empty() || scenario->model != sim::Model::ledger ||
            2 * records_of(*scenario) > records_max)
            continue;
        list.push_back(json::object{{"name", file.name.substr(0, file.name.size() - 5)},
                                    {"meaning", scenario->description}});
    }
    return list;
}

json::array attacks() {
    json::array list;
    for (const sim::AttackHelp& help : sim::attack_help()) {
        list.push_back(json::object{{"name", help.name},
                                    {"meaning", help.meaning},
                                    {"group", help.group},
                                    {"usesHashShare", help.uses("attack.hash_share")},
                                    {"isStrategy", sim::is_mining_strategy(help.kind)}});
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
                     {"attacks", attacks()}});
}

}  // namespace bezant::web
