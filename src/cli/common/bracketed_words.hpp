// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace bezant::cli {

// CLI11 takes a value in brackets apart at its commas, so an array in JSON would arrive in pieces.
// It leaves a value alone that ends in something else than a bracket.

/// The words of a command line as CLI11 reads them, the last one first and without the program's
/// name. In those of `bezant rpc`, a space follows each value in brackets. In those of `bezant lab
/// test`, a mark precedes each word after "--". In those of `bezant wallet`, --wallet comes first.
[[nodiscard]] std::vector<std::string> words_for_parser(int argc, const char* const* argv);

/// Removes the space that `words_for_parser` added.
[[nodiscard]] std::string without_added_space(std::string word);

/// Returns a word of `bezant lab test` as it was typed, or nothing if it did not follow "--".
[[nodiscard]] std::optional<std::string> word_after_dashes(const std::string& word);

}  // namespace bezant::cli
