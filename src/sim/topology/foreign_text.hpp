// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

namespace bezant::sim {

/// Quotes text from outside so that it is safe to print. Cuts it after about 40 bytes, and shows
/// control characters and malformed UTF-8 as '?'.
[[nodiscard]] std::string in_quotes(std::string_view text);

/// Returns the text without blanks and line ends around it.
[[nodiscard]] std::string_view trimmed(std::string_view text);

/// Tells whether the text consists of digits.
[[nodiscard]] bool is_whole_number(std::string_view text);

/// Tells whether the text is one number and nothing else, such as "-1.5e3".
[[nodiscard]] bool is_plain_number(std::string_view text);

/// Tells whether the text has a control character (C0, delete, or C1 in UTF-8).
[[nodiscard]] bool has_control_character(std::string_view text);

}  // namespace bezant::sim
