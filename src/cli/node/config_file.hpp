// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <set>
#include <string>

#include "core/base/result.hpp"

namespace bezant::cli {

/// Whether a configuration file may set this option.
[[nodiscard]] bool may_be_in_config(const CLI::Option* option);

/// Sets the options of a command from a TOML file. Each key is the name of a flag without dashes; a
/// flag that may be repeated takes a list. Options that were given on the command line keep their
/// values. Returns the keys whose lists are empty. An error names the line of the file.
[[nodiscard]] Result<std::set<std::string>> read_config_file(CLI::App& app,
                                                             const std::string& path);

}  // namespace bezant::cli
