// SPDX-License-Identifier: Apache-2.0
#include "core/base/hex.hpp"

#include <array>
#include <ranges>

namespace bezant {

namespace {

constexpr std::string_view digits = "0123456789abcdef";

void append_hex(std::string& text, Byte byte) {
    text.push_back(digits[byte >> 4U]);
    text.push_back(digits[byte & 0x0fU]);
}

constexpr Byte no_digit = 0xff;

/// The value of each character. The processor could not predict comparisons of random digits.
constexpr std::array<Byte, 256> digit_values = [] {
    std::array<Byte, 256> values{};
    values.fill(no_digit);
    for (Byte value = 0; value < 16; ++value) {
        values[static_cast<Byte>(digits[value])] = value;
        values[static_cast<Byte>("0123456789ABCDEF"[value])] = value;
    }
    return values;
}();

}  // namespace

std::string to_hex(ByteView bytes) {
    std::string text;
    text.reserve(bytes.size() * 2);
    for (const Byte byte : bytes) append_hex(text, byte);
    return text;
}

std::string to_hex_reversed(ByteView bytes) {
    std::string text;
    text.reserve(bytes.size() * 2);
    for (const Byte byte : bytes | std::views::reverse) append_hex(text, byte);
    return text;
}

std::optional<Bytes> from_hex(std::string_view text) {
    if (text.size() % 2 != 0) return std::nullopt;
    Bytes bytes(text.size() / 2);
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        const Byte high = digit_values[static_cast<Byte>(text[2 * i])];
        const Byte low = digit_values[static_cast<Byte>(text[2 * i + 1])];
        if (high == no_digit || low == no_digit) return std::nullopt;
        bytes[i] = static_cast<Byte>((high << 4U) | low);
    }
    return bytes;
}

}  // namespace bezant
