// SPDX-License-Identifier: Apache-2.0
// `bezant lab`: commands for those who write a node of their own (docs/lab.md).
#include <fmt/format.h>

#include <array>

#include "cli/lab/lab_commands.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

Command add_lab(CLI::App& program) {
    CLI::App* app =
        program.add_subcommand("lab", "Write a node of your own in any language, and test it");
    app->require_subcommand(1);
    app->footer(fmt::format("Example: bezant lab init mynode; bezant lab test -- {} mynode/node.py",
                            system::python_command()));
    const std::array commands{add_lab_init(*app), add_lab_test(*app), add_lab_site(*app)};
    return {app, [commands] {
                for (const Command& command : commands)
                    if (command.app->parsed()) return command.run();
                return ExitCode::usage;
            }};
}

}  // namespace bezant::cli
