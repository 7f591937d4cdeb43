// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace bezant {

// Bech32m (BIP 350) writes data as text: a prefix that says what it is ("bzt"), the separator 1,
// the data in 32 letters and digits that are hard to confuse, and a checksum of six characters. It
// detects every substitution of up to four characters, and misses any other error with probability
// 2^-30.

/// The maximum length of a text (BIP 173).
inline constexpr std::size_t bech32m_length_max = 90;

/// Why a text is refused, in the order of the checks.
enum class Bech32mError : Byte {
    too_long,           ///< over 90 characters
    invalid_character,  ///< not printable ASCII, or a space
    mixed_case,         ///< both upper and lower case letters
    no_separator,       ///< no digit 1
    empty_prefix,       ///< nothing before the last digit 1
    too_short,          ///< fewer than six characters after the last digit 1
    invalid_data,       ///< one of the characters 1, b, i, o, or punctuation after the separator
    wrong_checksum,     ///< mistyped, or Bech32 (BIP 173) instead of Bech32m
};

/// Describes the error in plain English, without a full stop.
[[nodiscard]] std::string_view to_text(Bech32mError error);

/// A decoded text before its data is converted to bytes.
struct Bech32mParts {
    std::string prefix;  ///< in lower case
    Bytes groups;        ///< five bits each, without the checksum
};

/// Writes groups of five bits as text, in lower case. The prefix must be non-empty printable ASCII
/// in lower case, each group below 32, and the text at most 90 characters long.
[[nodiscard]] std::string bech32m_encode_groups(std::string_view prefix, ByteView groups);

/// Reads a text with any prefix.
[[nodiscard]] Result<Bech32mParts, Bech32mError> bech32m_decode_groups(std::string_view text);

}  // namespace bezant
