// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"

namespace bezant {

/// Returns lower-case hexadecimal text, two digits for each byte, first byte first.
[[nodiscard]] std::string to_hex(ByteView bytes);

/// Like to_hex, but with the last byte first. Hashes of blocks and transactions are shown this way,
/// as in Bitcoin, so that a hash with much work starts with zeros.
[[nodiscard]] std::string to_hex_reversed(ByteView bytes);

/// Reads hexadecimal text in either case. Returns nothing if the length is odd or a character is
/// not a hexadecimal digit.
[[nodiscard]] std::optional<Bytes> from_hex(std::string_view text);

/// Reads exactly as many bytes of hexadecimal text as `Fixed` has, or returns nothing.
template <class Fixed>
[[nodiscard]] std::optional<Fixed> fixed_from_hex(std::string_view text) {
    const auto bytes = from_hex(text);
    if (!bytes || bytes->size() != Fixed::size_bytes) return std::nullopt;
    Fixed result;
    std::ranges::copy(*bytes, result.bytes.begin());
    return result;
}

/// Like fixed_from_hex, for text that shows the last byte first.
template <class Fixed>
[[nodiscard]] std::optional<Fixed> fixed_from_hex_reversed(std::string_view text) {
    auto result = fixed_from_hex<Fixed>(text);
    if (result) std::ranges::reverse(result->bytes);
    return result;
}

}  // namespace bezant
