// SPDX-License-Identifier: Apache-2.0
#include "core/base/text_encoding.hpp"

#include <algorithm>
#include <array>
#include <cstdint>

namespace bezant {

namespace {

constexpr std::array<Byte, 3> mark_of_utf8{0xef, 0xbb, 0xbf};
constexpr std::uint32_t mark = 0xfeff;
constexpr std::uint32_t unreadable = 0xfffd;

std::uint32_t unit_at(ByteView text, std::size_t position, Encoding encoding) {
    const std::uint32_t first = text[position];
    const std::uint32_t second = text[position + 1];
    return encoding == Encoding::utf16_big ? first << 8U | second : second << 8U | first;
}

bool is_high_surrogate(std::uint32_t unit) { return unit >= 0xd800 && unit < 0xdc00; }
bool is_low_surrogate(std::uint32_t unit) { return unit >= 0xdc00 && unit < 0xe000; }

/// A character in UTF-8.
struct Character {
    std::array<Byte, 4> bytes{};
    std::size_t size = 0;

    explicit Character(std::uint32_t code) {
        const auto rest = [&](unsigned shift) { push(0x80U | (code >> shift & 0x3fU)); };
        if (code < 0x80) {
            push(code);
        } else if (code < 0x800) {
            push(0xc0U | code >> 6U);
        } else if (code < 0x10000) {
            push(0xe0U | code >> 12U);
        } else {
            push(0xf0U | code >> 18U);
        }
        if (code >= 0x10000) rest(12);
        if (code >= 0x800) rest(6);
        if (code >= 0x80) rest(0);
    }

private:
    void push(std::uint32_t byte) { bytes[size++] = static_cast<Byte>(byte); }
};

void convert_utf16(ByteView text, Encoding encoding, const std::function<void(ByteView)>& add) {
    for (std::size_t position = 0; position + 1 < text.size(); position += 2) {
        std::uint32_t code = unit_at(text, position, encoding);
        if (position == 0 && code == mark) continue;
        const std::uint32_t next =
            position + 3 < text.size() ? unit_at(text, position + 2, encoding) : 0;
        if (is_high_surrogate(code) && is_low_surrogate(next)) {
            code = 0x10000 + ((code - 0xd800) << 10U) + (next - 0xdc00);
            position += 2;
        }
        const bool is_half = is_high_surrogate(code) || is_low_surrogate(code);
        const Character character{is_half ? unreadable : code};
        add(ByteView{character.bytes}.first(character.size));
    }
}

bool is_continuation(char byte) { return (static_cast<unsigned char>(byte) & 0xc0U) == 0x80U; }

/// Whether the second byte fits the first, so that the character is not overlong, no surrogate and
/// not beyond Unicode.
bool is_second(unsigned char first, unsigned char second) {
    if (first == 0xe0U) return second >= 0xa0U;
    if (first == 0xedU) return second < 0xa0U;
    if (first == 0xf0U) return second >= 0x90U;
    if (first == 0xf4U) return second < 0x90U;
    return true;
}

}  // namespace

Encoding encoding_of(ByteView text) {
    if (text.size() < 2) return Encoding::utf8;
    if ((text[0] == 0xff && text[1] == 0xfe) || text[1] == 0) return Encoding::utf16_little;
    if ((text[0] == 0xfe && text[1] == 0xff) || text[0] == 0) return Encoding::utf16_big;
    return Encoding::utf8;
}

void convert_to_utf8(ByteView text, const std::function<void(ByteView)>& add) {
    const Encoding encoding = encoding_of(text);
    if (encoding != Encoding::utf8) return convert_utf16(text, encoding, add);
    const ByteView begin = text.first(std::min(text.size(), mark_of_utf8.size()));
    add(text.subspan(std::ranges::equal(begin, mark_of_utf8) ? begin.size() : 0));
}

std::string text_in_utf8(std::string_view text) {
    std::string converted;
    convert_to_utf8(as_bytes(text), [&converted](ByteView bytes) {
        converted.append(reinterpret_cast<const char*>(bytes.data()), bytes.size());
    });
    if (!converted.contains('\n')) std::ranges::replace(converted, '\r', '\n');
    return converted;
}

std::size_t utf8_character_size(std::string_view text, std::size_t at) {
    const auto first = static_cast<unsigned char>(text[at]);
    if (first < 0x80U) return 1;
    if (first < 0xc2U || first > 0xf4U) return 0;
    const std::size_t size = first < 0xe0U ? 2 : first < 0xf0U ? 3 : 4;
    if (at + size > text.size()) return 0;
    const bool is_whole = std::ranges::all_of(text.substr(at + 1, size - 1), is_continuation);
    return is_whole && is_second(first, static_cast<unsigned char>(text[at + 1])) ? size : 0;
}

char32_t utf8_code_point(std::string_view character) {
    const auto first = static_cast<unsigned char>(character.front());
    char32_t point = character.size() == 1 ? first : first & (0x7fU >> character.size());
    for (const char byte : character.substr(1))
        point = point << 6U | (static_cast<unsigned char>(byte) & 0x3fU);
    return point;
}

std::optional<std::size_t> first_line_not_in_utf8(std::string_view text) {
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t size = utf8_character_size(text, at);
        if (size == 0)
            return 1 + static_cast<std::size_t>(std::ranges::count(text.substr(0, at), '\n'));
        at += size;
    }
    return std::nullopt;
}

bool is_one_line(std::string_view text) {
    for (std::size_t at = 0, size = 0; at < text.size(); at += size) {
        size = utf8_character_size(text, at);
        const char32_t code = size == 0 ? 0 : utf8_code_point(text.substr(at, size));
        if (code < 0x20 || (code >= 0x7f && code < 0xa0) || (code >= 0x2028 && code <= 0x202e) ||
            (code >= 0x2066 && code <= 0x2069))
            return false;
    }
    return true;
}

}  // namespace bezant
