// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>

#include "cli/common/terminal.hpp"
#include "sim/scenario/scenario_source.hpp"
#include "study/report/blocks/block_text.hpp"

namespace bezant::cli {

/// Adds a flag whose value is kept as it is typed. CLI11 2.7 would take an empty one for none.
CLI::Option* add_text_flag(CLI::App& app, const char* name, std::optional<std::string>& value,
                           const char* type, const char* meaning);

/// Adds the flags that choose a scenario and change it, for all commands that run one.
void add_scenario_flags(CLI::App& app, sim::ScenarioChoice& choice);

/// Adds the flag --color.
void add_colour_flag(CLI::App& app, Colour& colour);

/// Adds --verbose to a command that reports rounds. It must have --json and --view already.
void add_verbose_flag(CLI::App& app, report::Detail& detail);

}  // namespace bezant::cli
