// SPDX-License-Identifier: Apache-2.0
// `bezant man` and `bezant completions`: texts generated from the same definitions as --help.
#include <fmt/format.h>

#include <memory>

#include "cli/common/command.hpp"
#include "cli/common/flag_values.hpp"
#include "cli/common/known_words.hpp"
#include "core/version/version.hpp"

namespace bezant::cli {

namespace {

std::string joined(const std::vector<std::string>& words, std::string_view separator) {
    std::string text;
    for (const std::string& word : words) {
        if (!text.empty()) text += separator;
        text += word;
    }
    return text;
}

/// Escapes a text for troff, in which backslashes, hyphens, and dots and quotes at the start of a
/// line have a meaning.
std::string roff(const std::string& text) {
    std::string result;
    for (const char letter : text) {
        if (letter == '\\') {
            result += "\\e";
        } else if (letter == '-') {
            result += "\\-";
        } else if ((letter == '.' || letter == '\'') && (result.empty() || result.back() == '\n')) {
            result += std::string{"\\&"} + letter;
        } else {
            result += letter;
        }
    }
    return result;
}

struct NamedCommand {
    std::string name;  ///< with the command that it belongs to: "wallet create"
    const CLI::App* app;
};

void add_subcommands(const CLI::App& app, const std::string& prefix,
                     std::vector<NamedCommand>& all) {
    for (const CLI::App* command : app.get_subcommands({})) {
        all.push_back({prefix + command->get_name(), command});
        add_subcommands(*command, all.back().name + " ", all);
    }
}

/// All commands of the program, each followed by its subcommands.
std::vector<NamedCommand> all_commands(const CLI::App& program) {
    std::vector<NamedCommand> all;
    add_subcommands(program, "", all);
    return all;
}

void print_manual_options(const CLI::App& app) {
    for (const CLI::Option* option : app.get_options()) {
        if (option->get_group().empty()) continue;  // hidden
        fmt::print(".TP\n.B {}\n{}\n", roff(shown_name(*option)), roff(option->get_description()));
    }
}

ExitCode print_manual(const CLI::App& program) {
    fmt::print(".TH BEZANT 1 \"\" \"bezant {}\"\n.SH NAME\nbezant \\- {}\n", program_version(),
               roff(program.get_description()));
    fmt::print(".SH SYNOPSIS\n.B bezant\nCOMMAND [OPTION]...\n.SH OPTIONS\n");
    print_manual_options(program);
    for (const auto& [name, command] : all_commands(program)) {
        fmt::print(".SH {}\n{}\n", roff("bezant " + name), roff(command->get_description()));
        print_manual_options(*command);
        if (!command->get_footer().empty()) fmt::print(".PP\n{}\n", roff(command->get_footer()));
    }
    fmt::print(
        ".SH EXIT STATUS\n0 success, 1 a check failed, 2 wrong command line, 3 wrong file or "
        "scenario, 4 failure outside the program\n");
    return ExitCode::good;
}

/// The words that may follow a command: its subcommands and flags.
std::string words_of(const CLI::App& app) {
    std::vector<std::string> words = command_names(app);
    const std::vector<std::string> flags = flags_of(app);
    words.insert(words.end(), flags.begin(), flags.end());
    return joined(words, " ");
}

/// Completes the words after a subcommand of a command, such as `bezant wallet create`.
void print_bash_commands(const CLI::App& app) {
    if (app.get_subcommands({}).empty()) return;
    fmt::print("\n            [[ $COMP_CWORD -gt 2 ]] && case \"${{COMP_WORDS[2]}}\" in\n");
    for (const CLI::App* command : app.get_subcommands({}))
        fmt::print("                {}) words=\"{}\" ;;\n", command->get_name(),
                   words_of(*command));
    fmt::print("            esac");
}

void print_bash(const CLI::App& program) {
    fmt::print("_bezant() {{\n    local words\n    case \"${{COMP_WORDS[1]}}\" in\n");
    for (const CLI::App* command : program.get_subcommands({})) {
        fmt::print("        {}) words=\"{}\"", command->get_name(), words_of(*command));
        print_bash_commands(*command);
        fmt::print(" ;;\n");
    }
    fmt::print("        *) words=\"{}\" ;;\n    esac\n", words_of(program));
    fmt::print(
        "    COMPREPLY=($(compgen -W \"$words\" -- \"${{COMP_WORDS[COMP_CWORD]}}\"))\n}}\n"
        "complete -o default -F _bezant bezant\n");
}

void print_zsh(const CLI::App& program) {
    fmt::print("#compdef bezant\nautoload -U +X bashcompinit && bashcompinit\n");
    print_bash(program);
}

/// A text in single quotes, as fish reads it.
std::string quoted_for_fish(std::string_view text) {
    std::string quoted = "'";
    for (const char letter : text) {
        if (letter == '\'' || letter == '\\') quoted += '\\';
        quoted += letter;
    }
    return quoted + "'";
}

void print_fish(const CLI::App& program) {
    for (const CLI::App* command : program.get_subcommands({})) {
        fmt::print("complete -c bezant -n __fish_use_subcommand -a {} -d {}\n", command->get_name(),
                   quoted_for_fish(command->get_description()));
    }
    for (const auto& [name, command] : all_commands(program)) {
        // The condition holds once each word of the command's name has been typed.
        std::string seen;
        for (const char letter : name)
            seen += letter == ' ' ? "; and __fish_seen_subcommand_from " : std::string{letter};
        const std::string condition = "__fish_seen_subcommand_from " + seen;
        for (const std::string& part : command_names(*command))
            fmt::print("complete -c bezant -n '{}' -a {}\n", condition, part);
        for (const std::string& flag : flags_of(*command))
            fmt::print("complete -c bezant -n '{}' -l {}\n", condition, flag.substr(2));
    }
}

ExitCode print_completions(const CLI::App& program, const std::string& shell) {
    if (shell == "bash") print_bash(program);
    if (shell == "zsh") print_zsh(program);
    if (shell == "fish") print_fish(program);
    return ExitCode::good;
}

}  // namespace

Command add_manual(CLI::App& program) {
    CLI::App* app = program.add_subcommand("man", "Print the manual page");
    app->footer("Example: bezant man > bezant.1 && man ./bezant.1");
    return {app, [&program] { return print_manual(program); }};
}

Command add_completions(CLI::App& program) {
    CLI::App* app = program.add_subcommand("completions", "Print a completion script for a shell");
    const auto shell = std::make_shared<std::string>("bash");
    app->add_option("shell", *shell, "Shell to complete in: bash (default), zsh or fish")
        ->check(allow_one_of({"bash", "zsh", "fish"}));
    app->footer("Example: source <(bezant completions bash)");
    return {app, [&program, shell] { return print_completions(program, *shell); }};
}

}  // namespace bezant::cli
