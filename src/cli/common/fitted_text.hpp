// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace bezant::cli {

/// Returns the width of the terminal, but at most 80 columns; 80 if it is unknown.
[[nodiscard]] std::size_t fitted_columns();

/// Returns `lead`, a paragraph and a newline for the standard stream with this descriptor. For a
/// terminal the paragraph is broken anew between words, into lines of `fitted_columns` that are
/// indented as far as `lead`. A pipe or file gets it unchanged, because scripts read it there.
[[nodiscard]] std::string fitted_text(int descriptor, std::string text, std::string_view lead = {});

/// Prints lines for a person, to standard output. A terminal gets each line that is too long broken
/// between words. A word is never broken, so a link or an address can be copied whole.
void say(std::string_view lines);

/// Does the same on standard error.
void say_aside(std::string_view lines);

/// Prints a row of a table with two columns, as `say` does.
void print_fact(std::string_view label, std::string_view value);

/// Sends all later output of `say` and `print_fact` to standard error, so that standard output has
/// nothing but the command's JSON.
void keep_output_for_json();

}  // namespace bezant::cli
