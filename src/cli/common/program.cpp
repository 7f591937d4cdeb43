// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#ifdef BEZANT_MIMALLOC
#include <mimalloc.h>
#endif

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <memory>
#include <new>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/common/bracketed_words.hpp"
#include "cli/common/command.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/common/help_text.hpp"
#include "cli/common/usage_error.hpp"
#include "core/version/version.hpp"
#include "system/os/terminal.hpp"
#include "system/program_path.hpp"

namespace bezant::cli {

namespace {

constexpr const char* footer =
    "Exit codes:\n"
    "  0  success\n"
    "  1  a check failed, such as a ledger that breaks a rule\n"
    "  2  the command line is wrong\n"
    "  3  a file or a scenario is wrong\n"
    "  4  something outside the program failed, such as a disk or a connection\n"
    "\n"
    "'bezant help COMMAND' explains a command. The manual is in docs/ of a clone, or in manual/ of "
    "a release.\n"
    "Example: bezant simulate";

/// Makes the program end with a message, and not abort, when the memory runs out.
void handle_lack_of_memory() {
    std::set_new_handler(
        [] { exit_without_memory("give the program more memory, or a smaller task"); });
#ifdef BEZANT_MIMALLOC
    // mimalloc's operator new aborts without calling the handler.
    mi_register_error(
        [](int error, void* /*argument*/) {
            thread_local bool is_handling = false;  // the handler may allocate, too
            if (error == ENOMEM && !std::exchange(is_handling, true)) std::get_new_handler()();
        },
        nullptr);
#endif
}

Result<void> print_help(const CLI::App& program, std::span<const std::string> words) {
    const auto command = command_called(program, words);
    if (!command) return unexpected{command.error()};
    const auto& [app, name, rest] = *command;
    if (!rest.empty()) {
        return unexpected{usage_error(fmt::format("'{}' has no command '{}'", name, rest.front()),
                                      fmt::format("'{} --help' explains it", name))};
    }
    fmt::print("{}", help_text(*app, name));
    return {};
}

Command add_help(CLI::App& program) {
    CLI::App* app = program.add_subcommand("help", "Explain the program, or one of its commands");
    const auto words = std::make_shared<std::vector<std::string>>();
    app->add_option("command", *words, "Command to explain (default: list all commands)");
    app->footer("Example: bezant help simulate");
    return {app, [&program, words] { return exit_code_of(print_help(program, *words)); }};
}

/// Checks the values of flags that need none, as in --json=false, in a command and all below it.
void check_switches(CLI::App& app) {
    const ValueCheck check = allow("true or false, or no value", [](const std::string& text) {
        bool value = false;
        return CLI::detail::lexical_cast(text, value);
    });
    for (CLI::Option* option : app.get_options()) {
        if (option->get_items_expected_max() == 0) option->check(check);
    }
    for (CLI::App* command : app.get_subcommands({})) check_switches(*command);
}

/// Whether nothing follows the name of a command that cannot run without more.
bool lacks_arguments(const CalledCommand& called) {
    const CLI::App& app = *called.app;
    return called.rest.empty() &&
           (app.get_require_subcommand_min() > 0 || app.get_require_option_min() > 0 ||
            std::ranges::any_of(app.get_options(), &CLI::Option::get_required));
}

/// Turns success into a failure if a file has not taken all output. A pipe's reader may leave
/// early.
ExitCode with_output_checked(ExitCode code) {
    const bool has_failed = std::fflush(stdout) != 0 || std::ferror(stdout) != 0;
    if (code != ExitCode::good || !has_failed || !system::is_output_file()) return code;
    print_error("the output could not be written", "make room on the disk, or write it elsewhere");
    return ExitCode::environment;
}

}  // namespace

ExitCode run_command(int argc, char** argv, std::span<const AddCommand> known) {
    CLI::App program{"Bezant: a blockchain and cryptocurrency, simulated or on a real network",
                     "bezant"};
    use_own_help(program);
    program.set_version_flag("--version", fmt::format("bezant {}", program_version()),
                             "Show the version");
    program.require_subcommand(1);
    program.allow_windows_style_options(false);  // a word that begins with / is a path
    program.footer(footer);
    std::vector<Command> commands;
    for (const AddCommand add : known) commands.push_back(add(program));
    commands.push_back(add_help(program));
    check_switches(program);
    const std::vector<std::string> words{argv + 1, argv + argc};
    if (const auto called = command_called(program, words); called && lacks_arguments(*called)) {
        fmt::print(stderr, "{}", help_text(*called->app, called->name));
        return ExitCode::usage;
    }
    try {
        program.parse(words_for_parser(argc, argv));
    } catch (const CLI::ParseError& error) {
        if (error.get_exit_code() == 0) {  // --help, --version
            program.exit(error);
            return ExitCode::good;
        }
        return print_failure(explained_usage(program, error, words));
    }
    for (const Command& command : commands) {
        if (command.app->parsed()) return command.run();
    }
    return ExitCode::usage;
}

void print_error(std::string_view what, std::string_view advice) {
    say_aside(fmt::format("bezant: error: {}\n", what));
    if (!advice.empty()) say_aside(fmt::format("  {}\n", advice));
}

void print_warning(std::string_view what) { say_aside(fmt::format("bezant: warning: {}\n", what)); }

void exit_without_memory(const char* advice) {
    std::fflush(stdout);
    std::fprintf(stderr, "bezant: error: there is not enough memory\n  %s\n", advice);
    std::_Exit(static_cast<int>(ExitCode::environment));
}

int run_program(int argc, char** argv, std::span<const AddCommand> commands) {
    system::prepare_standard_streams();
    handle_lack_of_memory();
    try {
        system::remember_program_name(argv[0]);
        return static_cast<int>(with_output_checked(run_command(argc, argv, commands)));
    } catch (const std::exception& error) {  // from a library: an unknown locale, for example
        print_error(error.what());
        return static_cast<int>(ExitCode::environment);
    }
}

}  // namespace bezant::cli
