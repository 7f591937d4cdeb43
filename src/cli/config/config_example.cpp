// SPDX-License-Identifier: Apache-2.0
// `bezant config`: an example file for --config, generated from the flags of `bezant node`.
#include <fmt/format.h>

#include <sstream>
#include <string>

#include "cli/common/command.hpp"
#include "cli/node/config_file.hpp"
#include "core/version/version.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::cli {

namespace {

constexpr const char* head =
    "# Configuration for `bezant node --config FILE`, printed by `bezant config` {}.\n"
    "# Each key is a flag of `bezant node`. Flags on the command line take precedence over this\n"
    "# file. Each line below shows a default, or in capitals the kind of value to write: remove\n"
    "# the # to set the key.\n";

constexpr std::size_t comment_columns = 98;  ///< without the "# "

bool is_flag(const CLI::Option& option) { return option.get_items_expected_max() == 0; }
bool is_list(const CLI::Option& option) { return option.get_expected_max() > 1; }
bool is_text(const CLI::Option& option) { return option.get_type_name().starts_with("TEXT"); }

/// The option's default in TOML; without one, the placeholder that --help shows, such as "FILE".
std::string value_of(const CLI::Option& option) {
    if (is_flag(option)) return "false";
    const std::string& preset = option.get_default_str();
    const std::string value = preset.empty() ? option.get_option_text() : preset;
    if (is_list(option)) return fmt::format("[\"{}\"]", option.get_option_text());
    return is_text(option) ? fmt::format("\"{}\"", value) : value;
}

/// The text as lines of a TOML comment.
std::string comment_of(const std::string& text) {
    std::istringstream lines{report::wrapped({.columns = comment_columns}, "", text)};
    std::string comment;
    for (std::string line; std::getline(lines, line);) comment += "# " + line + "\n";
    return comment;
}

ExitCode print_config(const CLI::App& node) {
    fmt::print(head, program_version());
    for (const CLI::Option* option : node.get_options(may_be_in_config)) {
        fmt::print("\n{}# {} = {}\n", comment_of(option->get_description()),
                   option->get_lnames().front(), value_of(*option));
    }
    return ExitCode::good;
}

}  // namespace

Command add_config(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "config", "Print an example file for 'bezant node --config', with every key as a comment");
    app->footer("Example: bezant config > bezant.toml && bezant node --config bezant.toml");
    return {app, [&program] { return print_config(*program.get_subcommand("node")); }};
}

}  // namespace bezant::cli
