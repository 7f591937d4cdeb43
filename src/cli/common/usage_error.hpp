// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <span>
#include <string>

#include "cli/common/failure.hpp"

namespace bezant::cli {

/// The command that the first words of a command line name.
struct CalledCommand {
    const CLI::App* app = nullptr;
    std::string name;                   ///< "bezant wallet send"
    std::span<const std::string> rest;  ///< the words after the name
};

/// Follows the words down to a command without subcommands, or to the first flag.
[[nodiscard]] Result<CalledCommand> command_called(const CLI::App& program,
                                                   std::span<const std::string> words);

/// Says in our own words what is wrong with a command line, and what the user may have meant.
/// `words` are the arguments after the program's name.
[[nodiscard]] Error explained_usage(const CLI::App& program, const CLI::ParseError& error,
                                    std::span<const std::string> words);

}  // namespace bezant::cli
