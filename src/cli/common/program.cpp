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
#include "cli/common/flag_values.hpp"
#include "cli/common/known_words.hpp"
#include "cli/common/terminal.hpp"
#include "cli/common/usage_error.hpp"
#include "core/version/version.hpp"
#include "study/report/wrapped_text.hpp"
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
    "'bezant help COMMAND' explains a command. Try: bezant simulate";

struct CommandGroup {
    std::string_view parent;
    std::string_view title;
    const char* names;  ///< separated by spaces
};

/// The headings under which --help lists commands. The first three are those of the README. A
/// command that is not named here stands under "Commands".
constexpr auto command_groups = std::to_array<CommandGroup>({
    {"bezant", "Teach and learn", "simulate site class lab"},
    {"bezant", "Do research", "sweep verify show bench"},
    {"bezant", "Run a network", "club status up network node wallet signers rpc config replay"},
    {"bezant", "Get help", "help man completions"},
    {"wallet", "Set up", "create restore show servers password gap-limit"},
    {"wallet", "Receive", "address request requests withdraw redeem"},
    {"wallet", "Pay", "send refund bump abandon merge"},
    {"wallet", "Look after a club", "vouchers take-back members name"},
    {"wallet", "Keep the books", "balance history statement comment"},
    {"wallet", "Back up and repair", "backup recover rescan"},
    {"wallet", "Sign offline", "export prepare sign submit"},
    {"wallet", "Prove an address", "sign-message verify-message"},
});

/// Prints --help: descriptions are wrapped to fit the terminal, and options show only a placeholder
/// for their value. The layout is our own, because that of CLI11 differs between its versions.
class HelpFormatter final : public CLI::Formatter {
public:
    HelpFormatter() { label("SUBCOMMAND", "COMMAND"); }

    std::string make_help(const CLI::App* app, std::string name,
                          CLI::AppFormatMode /*mode*/) const override {
        std::string text = line_of(make_description(app));
        // Without a name all versions of CLI11 begin with "Usage:".
        text += line_of(make_usage(app, "")).insert(std::string_view{"Usage:"}.size(), " " + name);
        text += section("Arguments", app->get_options([](const CLI::Option* option) {
            return !option->nonpositional() && !option->get_group().empty();
        }));
        for (const std::string& group : app->get_groups()) {
            if (group.empty()) continue;  // hidden options
            text += section(group == "OPTIONS" ? "Options" : group,
                            app->get_options([&](const CLI::Option* option) {
                                return option->nonpositional() && option->get_group() == group;
                            }));
        }
        return text + command_sections(*app) + "\n" + line_of(app->get_footer());
    }
    std::string make_option_opts(const CLI::Option* option) const override {
        const std::string& placeholder = option->get_option_text();
        return placeholder.empty() || !option->nonpositional() ? "" : " " + placeholder;
    }
    std::string make_subcommand(const CLI::App* command) const override {
        const std::string lead = fmt::format("  {:<{}}", command->get_name(), column_width_ - 2);
        return report::wrapped(style_, lead, command->get_description());
    }

private:
    /// The text without empty lines around it, and with a newline unless it is empty.
    static std::string line_of(std::string text) {
        return CLI::detail::trim(text, "\n").empty() ? text : text + "\n";
    }

    /// The commands by their groups. A build may lack some of them, or a whole group.
    std::string command_sections(const CLI::App& app) const {
        std::vector<std::string> left = command_names(app);
        std::string text;
        const auto add = [&](std::string_view title, const std::vector<std::string>& names) {
            if (!names.empty()) text += fmt::format("\n{}:\n", title);
            for (const std::string& name : names) text += make_subcommand(app.get_subcommand(name));
        };
        for (const CommandGroup& group : command_groups) {
            if (group.parent != app.get_name()) continue;
            std::vector<std::string> present;
            for (const std::string& name : CLI::detail::split(group.names, ' ')) {
                if (std::erase(left, name) > 0) present.push_back(name);
            }
            add(group.title, present);
        }
        add("Commands", left);
        return text;
    }

    std::string section(const std::string& title,
                        const std::vector<const CLI::Option*>& options) const {
        std::string text = options.empty() ? "" : "\n" + title + ":\n";
        for (const CLI::Option* option : options) text += entry(*option);
        return text;
    }

    /// The option in the left column, and its description wrapped in the right one.
    std::string entry(const CLI::Option& option) const {
        const std::string indent(column_width_, ' ');
        std::string text = "  " + shown_name(option) + make_option_opts(&option);
        text += text.size() < column_width_ ? indent.substr(text.size()) : "\n" + indent;
        report::TextStyle column = style_;
        column.columns -= column_width_;
        std::string lines = report::wrapped(column, "", option.get_description());
        lines.pop_back();  // the newline at the end
        return text + CLI::detail::find_and_replace(lines, "\n", "\n" + indent) + "\n";
    }

    report::TextStyle style_ = output_style(Colour::never);
};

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
    // App::help would explain the command that was parsed, which is `help`.
    fmt::print("{}", app->get_formatter()->make_help(app, name, CLI::AppFormatMode::Normal));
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
    program.formatter(std::make_shared<HelpFormatter>());  // subcommands inherit it
    program.set_version_flag("--version", fmt::format("bezant {}", program_version()));
    program.require_subcommand(1);
    program.allow_windows_style_options(false);  // a word that begins with / is a path
    program.footer(footer);
    std::vector<Command> commands;
    for (const AddCommand add : known) commands.push_back(add(program));
    commands.push_back(add_help(program));
    check_switches(program);
    try {
        program.parse(words_for_parser(argc, argv));
    } catch (const CLI::ParseError& error) {
        if (error.get_exit_code() == 0) {  // --help, --version
            program.exit(error);
            return ExitCode::good;
        }
        print_usage_error(program, error, std::vector<std::string>{argv + 1, argv + argc});
        return ExitCode::usage;
    }
    for (const Command& command : commands) {
        if (command.app->parsed()) return command.run();
    }
    return ExitCode::usage;
}

void print_error(std::string_view what, std::string_view advice) {
    std::fflush(stdout);
    fmt::print(stderr, "bezant: error: {}\n", what);
    if (!advice.empty()) fmt::print(stderr, "  {}\n", advice);
}

void print_warning(std::string_view what) {
    std::fflush(stdout);
    fmt::print(stderr, "bezant: warning: {}\n", what);
}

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
