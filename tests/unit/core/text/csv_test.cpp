// SPDX-License-Identifier: Apache-2.0
#include "core/text/csv.hpp"

#include <gtest/gtest.h>

namespace bezant {
namespace {

TEST(Csv, QuotesOnlyFieldsThatNeedIt) {
    EXPECT_EQ(csv_line_of("", "a b", 1, 0.25, ""), ",a b,1,0.25,\n");
    EXPECT_EQ(csv_line_of("a,b", "a\"b", "a\nb", "a\rb"), "\"a,b\",\"a\"\"b\",\"a\nb\",\"a\rb\"\n");
}

TEST(Csv, TextThatASpreadsheetWouldComputeGetsAnApostrophe) {
    for (const std::string text : {"=1+1", "@a", "-1", "1e5", "'a", "\t1"})
        EXPECT_EQ(spreadsheet_text(text), "'" + text);
    for (const std::string text : {"", "a", "a=1"}) EXPECT_EQ(spreadsheet_text(text), text);
}

TEST(Csv, AFormulaAfterASemicolonStoodInACellOfItsOwn) {
    EXPECT_EQ(spreadsheet_text("Beer;=1+1;"), "Beer;'=1+1;");
    EXPECT_EQ(spreadsheet_text("\t=1"), "'\t'=1");
    EXPECT_EQ(spreadsheet_text(";@a\t+b\n-c\r=d"), ";'@a\t'+b\n'-c\r'=d");
    EXPECT_EQ(spreadsheet_text("=a; \"=b\""), "'=a; \"'=b\"");
    for (const std::string text : {"Beer; 2 glasses", "a;b=1", "a - b;", "a, -b", "a\tb\nc"})
        EXPECT_EQ(spreadsheet_text(text), text);
}

}  // namespace
}  // namespace bezant
