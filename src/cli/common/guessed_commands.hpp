// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace bezant::cli {

/// Returns which command does what a user means by a word that is no command, such as "pay" after
/// "bezant wallet". `parent` is the last command before the word, or "bezant".
[[nodiscard]] std::optional<std::string> advice_on_guess(std::string_view parent,
                                                         std::string_view word);

}  // namespace bezant::cli
