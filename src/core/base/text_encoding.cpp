// SPDX-License-Identifier: Apache-2.0
#include "core/base/text_encoding.hpp"

#include <iconv.h>
#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <bit>

#include "core/base/bytes.hpp"

namespace bezant {

namespace {

/// Returns the bytes of the text before the first one that is not UTF-8.
std::size_t size_in_utf8(std::string_view text) {
    for (std::string_view rest = text; !rest.empty();)
        if (take_character(rest).code < 0) return text.size() - rest.size() - 1;
    return text.size();
}

std::size_t line_after(std::string_view text) {
    return 1 +
           static_cast<std::size_t>(std::ranges::count(text, text.contains('\n') ? '\n' : '\r'));
}

}  // namespace

ByteOrderMark mark_of(std::string_view text) {
    constexpr std::array<ByteOrderMark, 3> marks{
        {{"\xef\xbb\xbf", "UTF-8"}, {"\xff\xfe", "UTF-16LE"}, {"\xfe\xff", "UTF-16BE"}}};
    for (const ByteOrderMark& mark : marks)
        if (text.starts_with(mark.bytes)) return mark;
    return {};
}

Result<std::string_view> decode_into(std::span<char> room, std::string_view text,
                                     const std::string& encoding) {
    const ByteOrderMark mark = mark_of(text);
    const std::string name = mark.bytes.empty() && !encoding.empty() ? encoding : mark.encoding;
    auto* const converter = iconv_open("UTF-8", name.c_str());
    if (std::bit_cast<std::intptr_t>(converter) == -1)
        return unexpected{Error{.what = "this system knows no encoding '" + name + "'",
                                .advice = "save the text as UTF-8",
                                .line = 1}};
    text.remove_prefix(mark.bytes.size());
    char* from = const_cast<char*>(text.data());  // NOLINT(*-const-cast): iconv only reads it
    char* to = room.data();
    std::size_t unread = text.size();
    std::size_t free = room.size();
    iconv(converter, &from, &unread, &to, &free);
    if (unread == 0) iconv(converter, nullptr, nullptr, &to, &free);  // it may hold a letter back
    iconv_close(converter);
    const std::string_view written{room.data(), room.size() - free};
    const std::size_t good = std::min(size_in_utf8(written), written.find('\0'));
    if (unread == 0 && good == written.size()) return written;
    return unexpected{Error{.what = "this text is not in " + name,
                            .advice = "save it as UTF-8",
                            .line = line_after(written.substr(0, good))}};
}

Result<std::string> decoded_text(std::string_view text, const std::string& encoding) {
    const bool is_utf8 = encoding.empty() && mark_of(text).bytes.empty();
    std::string decoded((is_utf8 ? 1 : 3) * text.size(), '\0');
    const auto written = decode_into(decoded, text, encoding);
    if (!written) return unexpected{written.error()};
    decoded.resize(written->size());
    if (!decoded.contains('\n')) std::ranges::replace(decoded, '\r', '\n');
    return decoded;
}

Character take_character(std::string_view& text) {
    Character first;
    const auto size = utf8proc_iterate(as_bytes(text).data(), std::ssize(text), &first.code);
    first.bytes = text.substr(0, size > 0 ? static_cast<std::size_t>(size) : 1);
    text.remove_prefix(first.bytes.size());
    return first;
}

std::string_view leading_characters(std::string_view text, std::size_t bytes_max) {
    std::size_t size = 0;
    for (std::string_view rest = text; !rest.empty(); size = text.size() - rest.size())
        if (size + take_character(rest).bytes.size() > bytes_max) break;
    return text.substr(0, size);
}

std::optional<std::size_t> first_line_not_in_utf8(std::string_view text) {
    const std::size_t good = size_in_utf8(text);
    return good == text.size() ? std::nullopt : std::optional{line_after(text.substr(0, good))};
}

bool is_one_line(std::string_view text) {
    while (!text.empty()) {
        const std::int32_t code = take_character(text).code;
        if (code < 0x20 || (code >= 0x7f && code < 0xa0) || (code >= 0x2028 && code <= 0x202e) ||
            (code >= 0x2066 && code <= 0x2069))
            return false;
    }
    return true;
}

std::size_t display_width(std::string_view text) {
    std::size_t columns = 0;
    while (!text.empty()) {
        const std::int32_t code = take_character(text).code;
        columns += code < 0x80 ? 1 : static_cast<std::size_t>(utf8proc_charwidth(code));
    }
    return columns;
}

}  // namespace bezant
