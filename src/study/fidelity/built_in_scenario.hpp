// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/relay/relay_world.hpp"
#include "sim/scenario.hpp"
#include "sim/summary.hpp"
#include "study/fidelity/check.hpp"

namespace bezant::fidelity {

/// Returns the built-in scenario with this name, which must exist, with this seed.
[[nodiscard]] sim::Scenario built_in_scenario(std::string_view name, std::uint64_t seed);

/// Returns the built-in scenario of an attack, without checkers.
[[nodiscard]] sim::Scenario attack_scenario(std::string_view name, std::uint64_t seed);

/// Runs a scenario with an attack on its network, after Plan::modify, and returns the outcome.
[[nodiscard]] sim::AttackOutcome outcome_of(sim::Scenario scenario, const Plan& plan);
/// Returns a figure that an attack has measured. The attack must have it.
[[nodiscard]] double figure_of(const sim::AttackOutcome& outcome, std::string_view name);

/// Makes the world of a scenario that only relays blocks, on the network of its generator, after
/// Plan::modify.
[[nodiscard]] sim::RelayWorld relay_world_of(sim::Scenario scenario, const Plan& plan);

}  // namespace bezant::fidelity
