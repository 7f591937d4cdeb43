// SPDX-License-Identifier: Apache-2.0
#include "club/member_name.hpp"

#include <fmt/format.h>
#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/replace.hpp>
#include <cstdlib>
#include <memory>

#include "core/base/text_encoding.hpp"
#include "core/text/table.hpp"

namespace bezant {

namespace {

/// A text that is no UTF-8 stays as it is.
std::string mapped(std::string_view text, unsigned options) {
    if (text.empty()) return {};
    utf8proc_uint8_t* bytes = nullptr;
    const auto size =
        utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text),
                     &bytes, static_cast<utf8proc_option_t>(options | UTF8PROC_STABLE));
    const std::unique_ptr<utf8proc_uint8_t, void (*)(void*)> owned{bytes, std::free};
    if (size < 0) return std::string{text};
    return {reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(size)};
}

/// Programs put these around a text. The joiners U+200C and U+200D are part of the spelling in
/// Persian and Indic scripts, so they stay.
bool is_stray_mark(std::int32_t code) {
    return code == 0x200b || code == 0x200e || code == 0x200f || code == 0x61c || code == 0xfeff ||
           (code >= 0x202a && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
}

}  // namespace

std::string single_spaced(std::string_view text) {
    std::string plain;
    bool needs_space = false;
    while (!text.empty()) {
        const auto [bytes, code] = take_character(text);
        if (utf8proc_category(code) == UTF8PROC_CATEGORY_ZS) {
            needs_space = !plain.empty();
        } else if (!is_stray_mark(code)) {
            plain.append(std::exchange(needs_space, false) ? " " : "").append(bytes);
        }
    }
    return plain;
}

std::string folded(std::string_view text) {
    return single_spaced(
        mapped(text, UTF8PROC_COMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_IGNORE));
}

std::string decomposed(std::string_view text) { return mapped(text, UTF8PROC_DECOMPOSE); }

std::string outline_of(std::string_view name) {
    std::string left;
    std::string plain = mapped(folded(name), UTF8PROC_COMPOSE | UTF8PROC_STRIPMARK | UTF8PROC_LUMP);
    // In Turkish, I is the capital of the dotless i.
    boost::replace_all(plain, "ı", "i");
    for (const char each : plain) {
        const bool is_umlaut =
            each == 'e' && !left.empty() && std::string_view{"aou"}.contains(left.back());
        if (!is_umlaut && !std::string_view{" .,'`\"-_"}.contains(each)) left += each;
    }
    return left;
}

std::string run_spelling(std::string_view run) {
    std::string text = folded(run);
    const auto is_digit = [&](std::size_t at) { return text[at] >= '0' && text[at] <= '9'; };
    for (std::size_t at = 1; at + 1 < text.size(); ++at)
        if (text[at] == ' ' && is_digit(at - 1) && is_digit(at + 1)) text[at] = '_';
    return text;
}

bool are_similar_runs(std::string_view one, std::string_view other) {
    return likeness_of(run_spelling(one)) != likeness_of(run_spelling(other)) &&
           outline_of(one) == outline_of(other);
}

bool is_total_label(std::string text) {
    constexpr std::string_view labels =
        "|total|totals|grand "
        "total|sum|summe|gesamt|gesamtsumme|gesamtergebnis|gesamtbetrag|insgesamt|total "
        "general|suma|suma total|"
        "total général|somme|合计|总计|总和|";
    text.erase(text.find_last_not_of(": ") + 1);
    if (text.ends_with("：")) text.resize(text.size() - std::string_view{"："}.size());
    return !text.contains('|') && labels.contains('|' + folded(text) + '|');
}

bool looks_like_link(std::string_view text) {
    return text.contains("://") || text.starts_with('#') ||
           (text.contains('#') && text.contains('='));
}

bool looks_like_name(std::string_view text) {
    constexpr std::size_t address_bytes_min = 40;
    const auto is_printed_ascii = [](char each) { return each > ' ' && each <= '~'; };
    const bool is_like_address = text.size() >= address_bytes_min && text.contains('1') &&
                                 std::ranges::all_of(text, is_printed_ascii);
    return !is_like_address && !looks_like_link(text);
}

std::string quoted_name(std::string_view text) {
    std::string shown = "'";
    for (text = leading_characters(text, 2 * MemberName::bytes_max); !text.empty();) {
        const std::string_view character = take_character(text).bytes;
        shown += is_one_line(character) ? character : "?";
    }
    return shown + '\'';
}

Result<MemberName> MemberName::of(std::string_view text) {
    MemberName name{single_spaced(mapped(text, UTF8PROC_COMPOSE))};
    if (!name.key_.empty() && name.text_.size() <= bytes_max && is_one_line(name.text_) &&
        looks_like_name(name.text_))
        return name;
    return unexpected{input_error(phrase("{text} is no name", {{"text", quoted_name(text)}}),
                                  phrase("write one line of 1 to {count} bytes that is no link or "
                                         "address, and does not begin with #",
                                         {{"count", std::uint64_t{bytes_max}}}))};
}

}  // namespace bezant
