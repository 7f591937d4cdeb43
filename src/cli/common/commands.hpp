// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include "cli/common/exit_code.hpp"

// The main functions need only this declaration of CLI11. Including its header would add 10 seconds
// to their compilation.
namespace CLI {  // NOLINT(readability-identifier-naming): the library's name
class App;
}

namespace bezant::cli {

struct Command;

/// Adds a subcommand with its flags to a program.
using AddCommand = Command (*)(CLI::App& program);

[[nodiscard]] Command add_simulate(CLI::App& program);
[[nodiscard]] Command add_site(CLI::App& program);
[[nodiscard]] Command add_class(CLI::App& program);
[[nodiscard]] Command add_lab(CLI::App& program);
[[nodiscard]] Command add_sweep(CLI::App& program);
[[nodiscard]] Command add_bench(CLI::App& program);
[[nodiscard]] Command add_verify(CLI::App& program);
[[nodiscard]] Command add_show(CLI::App& program);
[[nodiscard]] Command add_up(CLI::App& program);
[[nodiscard]] Command add_club(CLI::App& program);
[[nodiscard]] Command add_status(CLI::App& program);
[[nodiscard]] Command add_network(CLI::App& program);
[[nodiscard]] Command add_signers(CLI::App& program);
[[nodiscard]] Command add_node(CLI::App& program);
/// Adds a `node` that only checks its flags and settings, and starts nothing.
[[nodiscard]] Command add_node_check(CLI::App& program);
[[nodiscard]] Command add_wallet(CLI::App& program);
[[nodiscard]] Command add_replay(CLI::App& program);
[[nodiscard]] Command add_rpc(CLI::App& program);
// These subcommands print texts about the program. They keep a reference to it.
[[nodiscard]] Command add_manual(CLI::App& program);
[[nodiscard]] Command add_completions(CLI::App& program);
[[nodiscard]] Command add_config(CLI::App& program);

/// Parses a command line, and runs the subcommand that it names. A wrong command line is explained
/// on standard error.
[[nodiscard]] ExitCode run_command(int argc, char** argv, std::span<const AddCommand> known);

/// Does that as the whole program, and returns the exit code.
[[nodiscard]] int run_program(int argc, char** argv, std::span<const AddCommand> commands);

}  // namespace bezant::cli
