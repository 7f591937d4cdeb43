// SPDX-License-Identifier: Apache-2.0
#include "cli/common/usage_error.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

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
        return word.starts_with("--") &&
               app.get_option_no_throw(word.substr(0, word.find('='))) == nullptr;
    });
    return found == words.end() ? nullptr : &*found;
}

}  // namespace

Result<CalledCommand> command_called(const CLI::App& program, std::span<const std::string> words) {
    CalledCommand called{.app = &program, .name = "bezant", .rest = words};
    for (const std::string& word : words) {
        const Words commands = command_names(*called.app);
        if (commands.empty() || word.starts_with('-')) break;
        if (std::ranges::find(commands, word) == commands.end()) {
            return unexpected{
                usage_error(fmt::format("there is no command '{}'", word),
                            suggestion(word, commands,
                                       fmt::format("commands are: {}", fmt::join(commands, " "))))};
        }
        called.app = called.app->get_subcommand(word);
        called.name += ' ' + word;
        called.rest = called.rest.subspan(1);
    }
    return called;
}

void print_usage_error(const CLI::App& program, const CLI::ParseError& error,
                       std::span<const std::string> words) {
    if (words.empty()) {
        return print_error("no command given", fmt::format("commands are: {}; try: bezant simulate",
                                                           fmt::join(command_names(program), " ")));
    }
    const auto command = command_called(program, words);
    if (!command) return print_error(command.error().what, command.error().advice);
    const auto& [app, called, rest] = *command;
    const std::string help = fmt::format("'{} --help' lists all flags", called);
    if (const std::string* flag = unknown_flag(rest, *app))
        return print_error(fmt::format("there is no flag {}", *flag),
                           suggestion(*flag, flags_of(*app), help));
    if (rest.empty() && !command_names(*app).empty()) {
        return print_error(fmt::format("'{}' needs a subcommand", called),
                           fmt::format("one of: {}", fmt::join(command_names(*app), " ")));
    }
    const CLI::Option* last = rest.empty() ? nullptr : app->get_option_no_throw(rest.back());
    if (last != nullptr && dynamic_cast<const CLI::ArgumentMismatch*>(&error) != nullptr &&
        std::string_view{error.what()}.ends_with("missing")) {
        return print_error(rest.back() + " needs a value",
                           fmt::format("write {} {}", rest.back(), last->get_option_text()));
    }
    print_error(error.what(), help);
}

}  // namespace bezant::cli
