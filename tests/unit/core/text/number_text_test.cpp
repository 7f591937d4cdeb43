// SPDX-License-Identifier: Apache-2.0
#include "core/text/number_text.hpp"

#include <gtest/gtest.h>

#include <cmath>
#include <string>

namespace bezant {
namespace {

TEST(LeadingNumber, RefusesWhatIsOutOfRange) {
    EXPECT_FALSE(leading_number("1e309"));
    EXPECT_FALSE(leading_number("ms"));
    EXPECT_TRUE(std::isinf(leading_number("-inf 1").value().value));
    EXPECT_FALSE(leading_number("1e-400"));
    EXPECT_FALSE(leading_number("1e99999999999999999999999"));
    EXPECT_EQ(leading_number("0e99999999999999999999999").value().value, 0);
    EXPECT_EQ(leading_number("0." + std::string(400, '0') + "25e401 ms").value().value, 2.5);
}

}  // namespace
}  // namespace bezant
