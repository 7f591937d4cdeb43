// SPDX-License-Identifier: Apache-2.0
// The names that students type.

#include <utf8proc.h>

#include "class/room/class_state.hpp"
#include "core/base/text_encoding.hpp"

namespace bezant::web {

namespace {

constexpr std::size_t name_columns_max = 20;
constexpr std::size_t name_bytes_max = 80;

bool is_space(std::int32_t point) {
    return point == '\t' || utf8proc_category(point) == UTF8PROC_CATEGORY_ZS;
}

/// Control characters, those that turn the text around them, and letters that look like nothing.
bool is_forbidden(std::int32_t point) {
    return point < ' ' || (point >= 0x7f && point < 0xa0) || point == 0xad || point == 0x34f ||
           point == 0x61c || point == 0x115f || point == 0x1160 || point == 0x180e ||
           point == 0x200b || (point >= 0x2028 && point <= 0x202e) ||
           (point >= 0x2060 && point <= 0x206f) || point == 0x2800 || point == 0x3164 ||
           point == 0xfeff || point == 0xffa0 || (point >= 0xe0000 && point <= 0xe0fff);
}

/// Returns the bytes of the flag of England, Scotland or Wales with which the text begins, or 0.
/// Each is a black flag and six tags, which are invisible anywhere else (Unicode TS 51, annex C).
std::size_t flag_size_at(std::string_view text) {
    for (const std::string_view region : {"gbeng", "gbsct", "gbwls"}) {
        std::string flag = "\U0001F3F4";
        for (const char letter : std::string{region} + '\x7f')
            flag.append("\xf3\xa0\x81").push_back(static_cast<char>(letter + 0x40));
        if (text.starts_with(flag)) return flag.size();
    }
    return 0;
}

/// Some scripts and emoji need these, but they tell no two names apart.
bool is_unseen(std::int32_t point) {
    return (point >= 0x200c && point <= 0x200f) || (point >= 0xfe00 && point <= 0xfe0f);
}

/// Returns the name for comparisons: without spaces and unseen characters, and A to Z in lower
/// case.
std::u32string outline_of(std::string_view name) {
    std::u32string outline;
    while (!name.empty()) {
        const std::int32_t point = take_character(name).code;
        if (point == ' ' || is_unseen(point)) continue;
        outline += static_cast<char32_t>(point >= 'A' && point <= 'Z' ? point - 'A' + 'a' : point);
    }
    return outline;
}

}  // namespace

Result<std::string> checked_name(std::string_view typed, const ClassState& state,
                                 std::optional<Seat> self) {
    std::string name;
    while (!typed.empty()) {
        const std::size_t flag = flag_size_at(typed);
        name += typed.substr(0, flag);
        typed.remove_prefix(flag);
        if (flag > 0) continue;
        if (const auto [bytes, point] = take_character(typed); is_space(point)) {
            if (!name.empty() && !name.ends_with(' ')) name += ' ';
        } else if (is_forbidden(point)) {
            return unexpected(input_error(phrase("This name has a character that cannot be seen"),
                                          phrase("Type it again, and do not paste it")));
        } else {
            name += bytes;
        }
    }
    if (name.ends_with(' ')) name.pop_back();
    const std::u32string outline = outline_of(name);
    if (outline.empty() || display_width(name) == 0)
        return unexpected(input_error(phrase("The name is missing"), phrase("Type one")));
    if (name.size() > name_bytes_max || display_width(name) > name_columns_max) {
        return unexpected(
            input_error(phrase("This name is too long"),
                        plural_phrase("Use at most {count} letter", "Use at most {count} letters",
                                      name_columns_max)));
    }
    if (outline == U"you")
        return unexpected(input_error(phrase("Each phone calls its own student that"),
                                      phrase("Type another name")));
    for (Seat seat = 0; seat < state.students.size(); ++seat)
        if (seat != self && outline_of(state.students[seat].name) == outline)
            return unexpected(
                input_error(phrase("Somebody has this name already"), phrase("Add an initial")));
    return name;
}

}  // namespace bezant::web
