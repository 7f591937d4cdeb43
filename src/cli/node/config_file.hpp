// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <set>
#include <string>

#include "core/base/result.hpp"
#include "core/text/toml_reader.hpp"

namespace bezant::cli {

/// Whether a configuration file may set this option.
[[nodiscard]] bool may_be_in_config(const CLI::Option* option);

/// Returns a key's value as it would be written on the command line.
[[nodiscard]] Result<std::vector<std::string>> config_words_of(const std::string& key,
                                                               const toml::node& node);
/// Returns what to do about a key that is no flag of this command.
[[nodiscard]] std::string advice_on_config_key(const CLI::App& app, const std::string& key);

/// Sets the options of a command from a TOML file. Each key is the name of a flag without dashes; a
/// flag that may be repeated takes a list. Options that were given on the command line keep their
/// values. Returns the keys whose lists are empty. An error names the line of the file.
[[nodiscard]] Result<std::set<std::string>> read_config_file(CLI::App& app,
                                                             const std::string& path);

}  // namespace bezant::cli
