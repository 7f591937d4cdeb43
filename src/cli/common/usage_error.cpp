// SPDX-License-Identifier: Apache-2.0
#include "cli/common/usage_error.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include <cctype>
#include <iterator>
#include <optional>
#include "cli/common/guessed_commands.hpp"
#include "cli/common/known_words.hpp"
#include "core/base/suggestion.hpp"

namespace bezant::cli {

namespace {

using Words = std::vector<std::string>;

std::string suggestion(const std::string& word, const Words& known, std::string otherwise) {
    const std::vector<std::string_view> candidates{known.begin(), known.end()};
    const auto similar = nearest(word, candidates);
    return similar ? fmt::format("did you mean {}?", *similar) : std::move(otherwise);
}

/// The first word that looks like a flag but is not one of the command; null if there is none.
/// Words after "--" are no flags.
const std::string* unknown_flag(std::span<const std::string> words, const CLI::App& app) {
    words = {words.begin(), std::ranges::find(words, "--")};
    const auto found = std::ranges::find_if(words, [&](const std::string& word) {
        const bool is_flag =
            word.starts_with("--") || (word.size() > 1 && word[0] == '-' &&
                                       std::isalpha(static_cast<unsigned char>(word[1])) != 0);
        return is_flag && app.get_option_no_throw(word.substr(0, word.find('='))) == nullptr;
    });
    return found == words.end() ? nullptr : &*found;
}

/// Returns what to try in place of a command that `app` does not have.
std::string advice_on_command(const std::string& word, const CLI::App& app,
                              const std::string& name) {
    if (auto advice = advice_on_guess(app.get_name(), word)) return *std::move(advice);
    Words known = command_names(app);
    for (const std::string& command : known) {
        const Words below = command_names(*app.get_subcommand(command));
        if (std::ranges::find(below, word) != below.end())
            return fmt::format("did you mean {} {}?", command, word);
    }
    std::ranges::copy(flags_of(app), std::back_inserter(known));
    return suggestion(word, known, fmt::format("'{} --help' lists the commands", name));
}

/// Returns "--wallet" for a flag, and "FILE" for an argument.
std::string typed_name(const CLI::Option& option) {
    if (option.nonpositional()) return option.get_name();
    std::string name = option.get_name();
    for (char& letter : name)
        letter = static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
    return name;
}

/// Returns a flag with the placeholder of its value, or the name of an argument.
std::string typed_form(const CLI::Option& option) {
    const bool has_value = option.nonpositional() && !option.get_option_text().empty();
    return typed_name(option) + (has_value ? ' ' + option.get_option_text() : "");
}

/// Returns what is wrong with an option that was given, in view of the other options.
std::optional<Error> misuse_of(const CLI::Option& option) {
    const std::string name = typed_name(option);
    if (option.get_items_expected_max() == 1 && option.count() > 1)
        return usage_error(name + " is given more than once", "give it only once");
    for (const CLI::Option* other : option.get_excludes()) {
        if (other->count() > 0)
            return usage_error(fmt::format("{} cannot be used with {}", name, typed_name(*other)),
                               "leave one of them out");
    }
    for (const CLI::Option* other : option.get_needs()) {
        if (other->count() == 0)
            return usage_error(fmt::format("{} needs {}", name, typed_name(*other)),
                               fmt::format("add {}, or leave {} out", typed_form(*other), name));
    }
    return std::nullopt;
}

/// Returns the first option that is misused or missing. The parser's own error names it only in a
/// sentence.
std::optional<Error> wrong_option(const CalledCommand& command) {
    const std::vector<const CLI::Option*> options = command.app->get_options();
    for (const CLI::Option* option : options)
        if (auto misuse = option->count() > 0 ? misuse_of(*option) : std::nullopt) return misuse;
    for (const CLI::Option* option : options) {
        if (option->get_required() && option->count() == 0)
            return usage_error(
                fmt::format("'{}' needs {}", command.name, typed_form(*option)),
                fmt::format("'{} --help' explains it, with an example", command.name));
    }
    return std::nullopt;
}

}  // namespace

Result<CalledCommand> command_called(const CLI::App& program, std::span<const std::string> words) {
    CalledCommand called{.app = &program, .name = "bezant", .rest = words};
    for (const std::string& word : words) {
        const Words commands = command_names(*called.app);
        if (commands.empty() || word.starts_with('-')) break;
        if (std::ranges::find(commands, word) == commands.end()) {
            return unexpected{usage_error(fmt::format("there is no command '{}'", word),
                                          advice_on_command(word, *called.app, called.name))};
        }
        called.app = called.app->get_subcommand(word);
        called.name += ' ' + word;
        called.rest = called.rest.subspan(1);
    }
    return called;
}

Error explained_usage(const CLI::App& program, const CLI::ParseError& error,
                      std::span<const std::string> words) {
    const auto command = command_called(program, words);
    if (!command) return command.error();
    const auto& [app, called, rest] = *command;
    const std::string help =
        fmt::format("{}'{} --help' lists all flags",
                    command_names(*app).empty() ? "" : "put flags after the command; ", called);
    if (const std::string* flag = unknown_flag(rest, *app)) {
        const std::string name = flag->substr(0, flag->find('='));
        if (app->get_name() == "club" && (name == "--data" || name == "--network"))
            return usage_error("there is no flag " + *flag,
                               "name only the club's folder: bezant club FOLDER");
        if (app->get_name() == "club" &&
            program.get_subcommand("node")->get_option_no_throw(name) != nullptr)
            return usage_error(name + " is a flag of 'bezant node'",
                               "write it after two dashes: bezant club FOLDER -- " + name);
        return usage_error("there is no flag " + *flag, suggestion(*flag, flags_of(*app), help));
    }
    // The text of this error is the name of the flag, and then that of our own check.
    if (dynamic_cast<const CLI::ValidationError*>(&error) != nullptr)
        return usage_error(error.what(), help);
    const CLI::Option* last = rest.empty() || !rest.back().starts_with("--")
                                  ? nullptr
                                  : app->get_option_no_throw(rest.back());
    if (last != nullptr && last->get_items_expected_min() > 0)
        return usage_error(rest.back() + " needs a value", "write " + typed_form(*last));
    if (auto wrong = wrong_option(*command)) return *std::move(wrong);
    const std::string usage = fmt::format("'{} --help' shows what it takes", called);
    Words extra = program.remaining(true);
    std::erase(extra, "--");
    if (extra.empty()) return usage_error(fmt::format("'{}' needs more arguments", called), usage);
    const std::string what =
        fmt::format("'{}' is one argument too many for '{}'", extra.front(), called);
    if (auto advice = advice_on_guess(app->get_name(), extra.front()))
        return usage_error(what, *std::move(advice));
    return usage_error(
        what,
        (std::ranges::any_of(rest, [](const std::string& word) { return word.ends_with(".bzw"); })
             ? "put a text with spaces in quotes, and the wallet's file first; "
             : "put a text with spaces in quotes; ") +
            usage);
}

}  // namespace bezant::cli
