// SPDX-License-Identifier: Apache-2.0
#include "core/text/table.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>

#include "core/base/random.hpp"

namespace bezant {

namespace {

TEST(WrittenAmounts, AnySpellingHasItsAmountAmongItsReadings) {
    Random random{1};
    for (int round = 0; round < 5'000; ++round) {
        const Amount amount{(1 + random.below(3'000'000)) *
                            (random.chance(1, 2) ? 100'000 : units_per_bezant)};
        const bool has_comma = random.chance(1, 2);
        const std::array groups{"", " ", "'", "\u00a0", has_comma ? "." : ","};
        const char* const group = random.pick(groups);
        std::string text = to_text(amount);
        std::size_t at = text.find('.');
        if (text.ends_with(".00")) text.resize(at);
        if (has_comma && at < text.size()) text[at] = ',';
        for (; at > 3; at -= 3) text.insert(at - 3, group);
        ASSERT_EQ(std::ranges::count(readings_of(text), amount), 1) << text;
    }
}

TEST(WrittenAmounts, OnlyThreeDigitsAfterOneMarkAreInDoubt) {
    for (const char* text : {"1,000", "12.345"}) EXPECT_EQ(readings_of(text).size(), 2U) << text;
    for (const char* text : {".5", "0,125", "1234.567", "1.2340", "1,000,000", " 2 BZT"})
        EXPECT_EQ(readings_of(text).size(), 1U) << text;
    for (const char* text : {"", "0", "-1", "1e3", "1,00,0", "1 2", "(5)", "1,000.000,5", "5 €"})
        EXPECT_TRUE(readings_of(text).empty()) << text;
}

TEST(SavedTables, AQuotedCellKeepsSeparatorsAndAnOpenQuoteSwallowsNoRow) {
    const auto table =
        read_table("name\nname;amount\n\"a;\"\"\nb\";1\n5\" c;2", {"name", "amount"}).value();
    ASSERT_EQ(table.rows.size(), 2U);
    EXPECT_EQ(table.rows[0].cells[0], "a;\" b");
    EXPECT_EQ(table.rows[1].line, 5U);
    EXPECT_EQ(read_table("name\n\"a\nb\n", {"name"}).error().line, 2U);
}

TEST(SavedTables, AnAgeWasTakenForTheCentsOfTheAmount) {
    const auto table = read_table("name,amount,Age\nMia,20,17\nBen,5,\n", {"name", "amount"});
    ASSERT_TRUE(table);
    EXPECT_EQ(table->rows[0].cells[1], "20");
    EXPECT_EQ(table->remarks.back(), "line 2 is read as the amount 20 and the age 17");
}

TEST(SavedTables, AnAmountThatACommaMayHaveDividedIsRefused) {
    for (const char* text :
         {"name,amount\nMia,2,50", "name,amount,note\nMia,2,50", "name,amount,\nMia,2,50",
          "name,amount,email\nMia,2,50", "name,amount,age\nMia,2,50,", "name,amount,age\nMia,2,05",
          "name,amount,age\nMia,1,250.50", "name,amount,age\nMia,2,50\nBen,3",
          "name,amount,age\nMia,2,50\nBen,2,50,17", "name,amount,age,note\nMia,2,50,17"}) {
        const auto table = read_table(text, {"name", "amount", "note"});
        ASSERT_FALSE(table) << text;
        EXPECT_EQ(table.error().what, "a comma may have divided the amount") << text;
    }
}

TEST(Likeness, ALetterWithAnAccentStillCounts) {
    EXPECT_EQ(likeness_of("Zo\u00eb Li"), likeness_of("zoe\u0308li"));
    EXPECT_NE(likeness_of("Ren\u00e9"), likeness_of("Ren"));
}

}  // namespace

}  // namespace bezant
