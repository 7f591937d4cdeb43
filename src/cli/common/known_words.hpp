// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

namespace bezant::cli {

/// The names of a command's subcommands, in the order in which they were added.
[[nodiscard]] std::vector<std::string> command_names(const CLI::App& app);

/// The name of an option in help and in the manual page. Of several long names, all work and only
/// the first is shown.
[[nodiscard]] std::string shown_name(const CLI::Option& option);

/// The long flags of a command, each with its "--", in the order of --help.
[[nodiscard]] std::vector<std::string> flags_of(const CLI::App& app);

}  // namespace bezant::cli
