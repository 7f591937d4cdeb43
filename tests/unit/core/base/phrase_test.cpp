// SPDX-License-Identifier: Apache-2.0
#include "core/base/phrase.hpp"

#include <gtest/gtest.h>

#include "core/base/error.hpp"

namespace bezant {

TEST(Phrase, BracesInAValueStayText) {
    EXPECT_EQ(to_text(phrase("{name} pays {amount} {x}",
                             {{"name", "{amount}"}, {"amount", Amount{250'000'000}}})),
              "{amount} pays 2.50 {x}");
}

TEST(Phrase, TheCountChoosesTheForm) {
    EXPECT_EQ(to_text(plural_phrase("{count} block", "{count} blocks", 1)), "1 block");
    EXPECT_EQ(to_text(plural_phrase("{count} block", "{count} blocks", 0)), "0 blocks");
}

TEST(Phrase, AnErrorKeepsEachSentenceOfItsAdvice) {
    Error error = input_error(phrase("No"), phrase("Wait."));
    advise(error, phrase("It takes {span}", {{"span", seconds(10'000)}}));
    EXPECT_EQ(to_text(error), "No; Wait. It takes 2 hours");
    EXPECT_EQ(error.phrases.size(), 3U);
}

}  // namespace bezant
