// SPDX-License-Identifier: Apache-2.0
#include "cli/common/known_words.hpp"

namespace bezant::cli {

std::vector<std::string> command_names(const CLI::App& app) {
    std::vector<std::string> names;
    for (const CLI::App* command : app.get_subcommands({})) names.push_back(command->get_name());
    return names;
}

std::string shown_name(const CLI::Option& option) {
    return option.get_lnames().size() > 1 ? option.get_name()
                                          : option.get_name(!option.nonpositional(), true);
}

std::vector<std::string> flags_of(const CLI::App& app) {
    std::vector<std::string> flags;
    for (const CLI::Option* option : app.get_options()) {
        if (!option->get_lnames().empty() && !option->get_group().empty())
            flags.push_back(option->get_name());
    }
    return flags;
}

}  // namespace bezant::cli
