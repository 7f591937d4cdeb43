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
    for (const bool is_big : {false, true}) {
        EXPECT_EQ(text_in_utf8(in_utf16(units, is_big)), expected);
        EXPECT_EQ(text_in_utf8(in_utf16(u"\ufeff" + units, is_big)), expected);
    }
    EXPECT_EQ(text_in_utf8("\ufeff" + expected), expected);
}

TEST(TextEncoding, HalvesOfCharactersAreMarkedAsUnreadable) {
    EXPECT_EQ(text_in_utf8(in_utf16(u"a\xd800\xe000", false)), "a\ufffd\ue000");
    EXPECT_EQ(text_in_utf8(in_utf16(u"a\xdc00\xdc00", false)), "a\ufffd\ufffd");
    EXPECT_EQ(text_in_utf8(in_utf16(u"a\xd800", true) + "\xdc"), "a\ufffd");
}

TEST(TextEncoding, TheShortestTextsAreRead) {
    EXPECT_EQ(text_in_utf8(""), "");
    EXPECT_EQ(text_in_utf8("a"), "a");
    EXPECT_EQ(text_in_utf8("a\0"s), "a");
    EXPECT_EQ(text_in_utf8("\xff\xfe"), "");
}

TEST(TextEncoding, OnlyTheShortestFormOfACharacterOfUnicodeIsUtf8) {
    for (const std::string_view whole : {"\x7f", "\u0080", "\u07ff", "\u0800", "\ud7ff", "\ue000",
                                         "\uffff", "\U00010000", "\U0010ffff"})
        EXPECT_EQ(utf8_character_size(whole, 0), whole.size()) << whole;
    for (const std::string_view wrong :
         {"\x80", "\xc1\xbf", "\xc2", "\xc2z", "\xe0\x9f\xbf", "\xed\xa0\x80", "\xf0\x8f\xbf\xbf",
          "\xf4\x90\x80\x80", "\xf5\x80\x80\x80"})
        EXPECT_EQ(first_line_not_in_utf8("a\n"s.append(wrong)), 2U)
            << testing::PrintToString(wrong);
    EXPECT_EQ(first_line_not_in_utf8("a\n\u0800"), std::nullopt);
}

}  // namespace
}  // namespace bezant
