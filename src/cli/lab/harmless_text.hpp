// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace bezant::cli {

/// Returns any bytes as one line of UTF-8 that a terminal, JSON and XML can hold. A tab becomes
/// spaces. Malformed UTF-8, and characters that control the display, are written as \x1b is.
[[nodiscard]] std::string harmless_line(std::string_view bytes);

/// Returns words as a harmless line from which a shell reads the same words.
[[nodiscard]] std::string harmless_command(std::span<const std::string> words);

}  // namespace bezant::cli
