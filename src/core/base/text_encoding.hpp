// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"

namespace bezant {

// Reads text as editors, spreadsheets and shells save it: in UTF-8 or UTF-16, with or without a
// byte order mark.

enum class Encoding : std::uint8_t { utf8, utf16_little, utf16_big };

/// Returns the encoding of a text by its first bytes. Without a byte order mark it follows from the
/// first character, which is assumed to be Latin: in UTF-16 one of its two bytes is zero.
[[nodiscard]] Encoding encoding_of(ByteView text);

/// Converts a text to UTF-8 without a byte order mark, and gives its bytes to `add`, in order.
/// Bytes of a text in UTF-8 stay as they are; halves of characters in UTF-16 become U+FFFD.
void convert_to_utf8(ByteView text, const std::function<void(ByteView)>& add);

/// The same for a text that need not be kept secret, and whose lines may end as on old Macs: with a
/// carriage return alone.
[[nodiscard]] std::string text_in_utf8(std::string_view text);

/// Returns the size in bytes of the UTF-8 character at this position, or 0 if it is malformed (RFC
/// 3629, section 4).
[[nodiscard]] std::size_t utf8_character_size(std::string_view text, std::size_t at);

/// Returns the code point of one character, which must be well-formed UTF-8.
[[nodiscard]] char32_t utf8_code_point(std::string_view character);

/// Returns the line, from 1, of the first byte that is not UTF-8; nothing if there is none.
[[nodiscard]] std::optional<std::size_t> first_line_not_in_utf8(std::string_view text);

/// Whether a text is valid UTF-8 without control characters, line breaks, or marks that turn the
/// direction of the text around it.
[[nodiscard]] bool is_one_line(std::string_view text);

}  // namespace bezant
