// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <string>

#include "cli/common/commands.hpp"
#include "cli/common/failure.hpp"

namespace bezant::cli {

/// Runs a subcommand after its command line was parsed.
using Action = std::function<ExitCode()>;

/// A subcommand, and the action to run if it is the one called. The action owns the variables that
/// the subcommand's flags are parsed into.
struct Command {
    CLI::App* app = nullptr;
    Action run;
};

}  // namespace bezant::cli
