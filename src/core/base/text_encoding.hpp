// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/result.hpp"

namespace bezant {

// A text is in UTF-8, unless its byte order mark or its user names another encoding. Nothing is
// guessed, because a garbled name may stay in a ledger for ever.

/// A byte order mark, and the encoding that it names.
struct ByteOrderMark {
    std::string_view bytes;
    const char* encoding = "UTF-8";
};
/// Returns the mark with which a text begins. Without one, its `bytes` are empty.
[[nodiscard]] ByteOrderMark mark_of(std::string_view text);

/// Converts a text to UTF-8 without a byte order mark. `encoding` is a name that iconv knows, or
/// empty; a mark goes before it. The error has the first `line` that is not in the encoding, or
/// that has a zero byte. Lines that end as on old Macs get line feeds.
[[nodiscard]] Result<std::string> decoded_text(std::string_view text,
                                               const std::string& encoding = {});

/// Does the same for a secret, but keeps its line ends, and writes only into `room`. That needs
/// three bytes for each one of the text.
[[nodiscard]] Result<std::string_view> decode_into(std::span<char> room, std::string_view text,
                                                   const std::string& encoding = {});

/// A character of a text in UTF-8, or a single byte that belongs to none (RFC 3629, section 4).
struct Character {
    std::string_view bytes;
    std::int32_t code = -1;  ///< its code point; -1 for such a byte
};
/// Removes the first character from a text, which must not be empty, and returns it.
Character take_character(std::string_view& text);

/// Returns the whole characters among the first `bytes_max` bytes of a text.
[[nodiscard]] std::string_view leading_characters(std::string_view text, std::size_t bytes_max);

/// Returns the line, from 1, of the first byte that is not UTF-8; nothing if there is none.
[[nodiscard]] std::optional<std::size_t> first_line_not_in_utf8(std::string_view text);

/// Whether a text is valid UTF-8 without control characters, line breaks, or marks that turn the
/// direction of the text around it. Networks and registers are valid by it, so it must not depend
/// on a version of Unicode.
[[nodiscard]] bool is_one_line(std::string_view text);

/// Returns a text with the letters A to Z in lower case. No other byte changes, in any locale.
[[nodiscard]] inline std::string ascii_lower_case(std::string_view text) {
    std::string lower{text};
    for (char& letter : lower)
        if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
    return lower;
}

/// Returns how many columns of a terminal a text takes. Chinese, Japanese and Korean characters and
/// most emoji take two, and combining marks none.
[[nodiscard]] std::size_t display_width(std::string_view text);

}  // namespace bezant
