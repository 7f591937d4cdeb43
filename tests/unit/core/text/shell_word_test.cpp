// SPDX-License-Identifier: Apache-2.0
#include "core/text/shell_word.hpp"
#include <gtest/gtest.h>

namespace bezant {
namespace {

TEST(ShellWord, IsQuotedOnlyIfAShellWouldChangeIt) {
    EXPECT_EQ(shell_word("--data=./a_1"), "--data=./a_1");
    EXPECT_EQ(shell_word(R"(C:\lab\node.py)", Shell::windows), R"(C:\lab\node.py)");
    EXPECT_EQ(shell_word(R"(Ann's "$5" node\)", Shell::windows), R"("Ann's ""`$5"" node\\")");
    EXPECT_EQ(shell_word(""), "''");
    EXPECT_EQ(shell_word("a $b"), "'a $b'");
    EXPECT_EQ(shell_word("it's"), R"('it'\''s')");
}

}  // namespace
}  // namespace bezant
