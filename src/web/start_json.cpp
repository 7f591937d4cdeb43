// SPDX-License-Identifier: Apache-2.0
#include "web/start_json.hpp"

#include <algorithm>

#include "core/version/version.hpp"
#include "sim/attacks/make_attack.hpp"
#include "sim/links/network_parameters.hpp"
#include "sim/scenario_file.hpp"
#include "study/report/plain_numbers.hpp"
#include "web/calculation.hpp"
#include "web/messages/choice.hpp"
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
std::vector<page::Named> scenarios() {
    std::vector<page::Named> list;
    for (const sim::BuiltInFile& file : sim::built_in_files()) {
        if (!file.name.ends_with(".toml")) continue;
        const auto scenario = sim::scenario_from_toml(file.text, file.name);
        if (!scenario || scenario->name.empty() || scenario->model != sim::Model::ledger ||
            2 * records_of(*scenario) > records_max)
            continue;
        list.push_back({file.name.substr(0, file.name.size() - 5), scenario->description});
    }
    return list;
}

std::vector<page::AttackRow> attacks() {
    std::vector<page::AttackRow> list;
    for (const sim::AttackHelp& help : sim::attack_help()) {
        list.push_back({{help.name, std::string{help.meaning}},
                        help.group,
                        help.uses("attack.hash_share"),
                        sim::is_mining_strategy(help.kind)});
    }
    return list;
}

}  // namespace

std::string start_in_json(const Choice& first, WorldKind kind) {
    return page_text(page::Start{.kind = kind == WorldKind::simulation ? "simulation" : "nodes",
                                 .version = std::string{program_version()},
                                 .choice = {first.scenario, first.settings},
                                 .scenarios = scenarios(),
                                 .attacks = attacks()});
}

}  // namespace bezant::web
