// SPDX-License-Identifier: Apache-2.0
#include "study/fidelity/built_in_scenario.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/check.hpp"
#include "sim/scenario/resolved_network.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/generators/geographic.hpp"
#include "sim/topology/topology_spec.hpp"
#include "sim/world.hpp"

namespace bezant::fidelity {

sim::Scenario built_in_scenario(std::string_view name, std::uint64_t seed) {
    const std::string file = std::string{name} + ".toml";
    const auto text = sim::built_in_file(file);
    CHECK(text, "there is a built-in scenario with this name");
    auto scenario = sim::scenario_from_toml(*text, file);
    CHECK(scenario, "a built-in scenario is valid");
    scenario->seed = seed;
    return *scenario;
}

sim::Scenario attack_scenario(std::string_view name, std::uint64_t seed) {
    sim::Scenario scenario = built_in_scenario(name, seed);
    scenario.checkers = false;
    return scenario;
}

sim::AttackOutcome outcome_of(sim::Scenario scenario, const Plan& plan) {
    if (plan.modify) plan.modify(scenario);
    Random random = Random{scenario.seed}.stream("topology");
    const auto topology = sim::topology_from_spec(scenario.topology.generator,
                                                  scenario.participants, random, nullptr);
    CHECK(topology, "a built-in scenario is valid");
    const auto summary = sim::World{scenario, topology->graph}.run();
    CHECK(summary && summary->attack, "the attack has an outcome");
    return *summary->attack;
}

sim::RelayWorld relay_world_of(sim::Scenario scenario, const Plan& plan) {
    if (plan.modify) plan.modify(scenario);
    const auto regions = sim::regions_from_toml(*sim::built_in_file(scenario.topology.regions));
    CHECK(regions, "the built-in region model is valid");
    Random random = Random{scenario.seed}.stream("topology");
    const auto topology = sim::topology_from_spec(scenario.topology.generator,
                                                  scenario.participants, random, &*regions);
    CHECK(topology, "the generator makes a network");
    return sim::RelayWorld{scenario, resolved_network(*topology, *regions, scenario)};
}

double figure_of(const sim::AttackOutcome& outcome, std::string_view name) {
    const auto found = std::ranges::find(outcome.figures, name, &sim::AttackOutcome::Figure::name);
    CHECK(found != outcome.figures.end(), "the attack has this figure");
    return found->value;
}

}  // namespace bezant::fidelity
