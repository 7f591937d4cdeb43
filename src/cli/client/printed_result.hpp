// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <CLI/CLI.hpp>
#include <string_view>

#include "cli/common/fitted_text.hpp"
#include "core/text/json.hpp"

namespace bezant::cli {

/// Adds --json. With it, what the command says to a person goes to standard error.
void add_json_flag(CLI::App& app, bool& is_json);

/// Prints a command's result for a program, or the text for a person.
void print_result(bool is_json, const json::value& result, std::string_view text);

}  // namespace bezant::cli
