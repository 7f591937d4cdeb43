// SPDX-License-Identifier: Apache-2.0
#include "core/base/text_encoding.hpp"
#include <gtest/gtest.h>

namespace bezant {
namespace {

using namespace std::string_literals;

std::string in_utf16(std::u16string_view units, bool is_big) {
    std::string bytes;
    for (const char16_t unit : units) {
        bytes += static_cast<char>(is_big ? unit >> 8U : unit);
        bytes += static_cast<char>(is_big ? unit : unit >> 8U);
    }
    return bytes;
}

// The compiler encodes both sides. The characters are the first and the last of each length.
TEST(TextEncoding, Utf16BecomesTheSameCharactersInUtf8) {
    const std::string expected = "a\x7f\u0080\u07ff\u0800\ud7ff\ue000\uffff\U00010000\U0010ffff";
    const std::u16string units = u"a\x7f\u0080\u07ff\u0800\ud7ff\ue000\uffff\U00010000\U0010ffff";
    for (const bool is_big : {false, true})
        EXPECT_EQ(decoded_text(in_utf16(u"\ufeff" + units, is_big), "gbk").value(), expected);
    EXPECT_EQ(decoded_text("\ufeff" + expected).value(), expected);
}

TEST(TextEncoding, NothingIsGuessedAndTheRefusalNamesTheLine) {
    EXPECT_EQ(decoded_text("name\n\xc8\xe2\xe0\xed\n").error().line, 2U);
    EXPECT_EQ(decoded_text("name\r\r\xc8\xe2\xe0\xed").error().line, 3U);
    EXPECT_EQ(decoded_text(in_utf16(u"name", false)).error().line, 1U);
    EXPECT_EQ(decoded_text(in_utf16(u"\ufeffa\n\xd800\xe000", false)).error().line, 2U);
    EXPECT_EQ(decoded_text("a\n\n\xc0", "gbk").error().line, 3U);
    EXPECT_FALSE(decoded_text("a", "no such encoding"));
}

TEST(TextEncoding, ANamedEncodingIsRead) {
    EXPECT_EQ(decoded_text("\xc8\xe2\xe0\xed", "windows-1251").value(), "Иван");
    EXPECT_EQ(decoded_text("\xc0\xee\xc3\xf7", "gbk").value(), "李明");
    EXPECT_EQ(decoded_text("\x80\x80", "windows-1252").value(), "€€");
    EXPECT_EQ(decoded_text("Lan", "windows-1258").value(), "Lan") << "an accent might follow";
}

TEST(TextEncoding, TheShortestTextsAreRead) {
    EXPECT_EQ(decoded_text("").value(), "");
    EXPECT_EQ(decoded_text("a").value(), "a");
    EXPECT_EQ(decoded_text("\xff\xfe").value(), "");
}

TEST(TextEncoding, MarksOfThaiAndHindiTakeNoColumn) {
    EXPECT_EQ(display_width("กิ"), 1U);
    EXPECT_EQ(display_width("कु李a"), 4U);
}

TEST(TextEncoding, OnlyTheShortestFormOfACharacterOfUnicodeIsUtf8) {
    for (std::string_view whole : {"\x7f", "\u0080", "\u07ff", "\u0800", "\ud7ff", "\ue000",
                                   "\uffff", "\U00010000", "\U0010ffff"})
        EXPECT_TRUE(take_character(whole).code > 0 && whole.empty()) << whole;
    for (const std::string_view wrong :
         {"\x80", "\xc1\xbf", "\xc2", "\xc2z", "\xe0\x9f\xbf", "\xed\xa0\x80", "\xf0\x8f\xbf\xbf",
          "\xf4\x90\x80\x80", "\xf5\x80\x80\x80"})
        EXPECT_EQ(first_line_not_in_utf8("a\n"s.append(wrong)), 2U)
            << testing::PrintToString(wrong);
    EXPECT_EQ(first_line_not_in_utf8("a\n\u0800"), std::nullopt);
}

}  // namespace
}  // namespace bezant
