// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "apps/scenario_source.hpp"
#include "apps/terminal.hpp"

namespace bezant::apps {

/// Adds the flags that choose a scenario and change it, for all commands that run one.
void add_scenario_flags(CLI::App& app, ScenarioChoice& choice);

/// Returns the command `bezant simulate` with this choice, for a shell.
[[nodiscard]] std::string command_of(const ScenarioChoice& choice);

/// Adds the flag --color, and the spelling --colour, which help does not show.
void add_colour_flag(CLI::App& app, Colour& colour);

}  // namespace bezant::apps
