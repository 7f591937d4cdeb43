// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <string>

namespace bezant::cli {

/// Gives the program our layout of --help. Commands that are added afterwards inherit it.
void use_own_help(CLI::App& program);

/// Returns the help of a command. `name` is all that calls it: "bezant wallet send".
[[nodiscard]] std::string help_text(const CLI::App& command, const std::string& name);

}  // namespace bezant::cli
