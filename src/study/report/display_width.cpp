// SPDX-License-Identifier: Apache-2.0
#include "study/report/display_width.hpp"

#include <algorithm>
#include <array>

#include "core/base/text_encoding.hpp"

namespace bezant::report {

namespace {

/// Code points from `first` to `last` that do not take one column.
struct WidthRange {
    char32_t first = 0;
    char32_t last = 0;
    std::size_t columns = 0;
};

constexpr auto width_ranges = std::to_array<WidthRange>({
    {0x0300, 0x036f, 0},    // combining accents
    {0x1100, 0x115f, 2},    // Hangul Jamo
    {0x200b, 0x200f, 0},    // joiners and marks of direction
    {0x2e80, 0xa4cf, 2},    // radicals, kana, ideographs, Yi
    {0xac00, 0xd7a3, 2},    // Hangul syllables
    {0xf900, 0xfaff, 2},    // compatibility ideographs
    {0xfe00, 0xfe0f, 0},    // variation selectors
    {0xff01, 0xff60, 2},    // full-width forms
    {0x1f300, 0x1faff, 2},  // emoji
    {0x20000, 0x3fffd, 2},  // further ideographs
});

/// The character must be well-formed UTF-8 of two bytes or more.
std::size_t columns_of_character(std::string_view character) {
    const char32_t point = utf8_code_point(character);
    for (const WidthRange& range : width_ranges)
        if (point >= range.first && point <= range.last) return range.columns;
    return 1;
}

}  // namespace

std::size_t display_width(std::string_view utf8) {
    std::size_t columns = 0;
    for (std::size_t at = 0; at < utf8.size();) {
        const std::size_t size = std::max<std::size_t>(utf8_character_size(utf8, at), 1);
        columns += size == 1 ? 1 : columns_of_character(utf8.substr(at, size));
        at += size;
    }
    return columns;
}

}  // namespace bezant::report
