// SPDX-License-Identifier: Apache-2.0
#include "core/base/random.hpp"

#include <gtest/gtest.h>

#include <cmath>

namespace bezant {
namespace {

TEST(Random, SameSeedGivesTheSameNumbers) {
    Random first{42};
    Random second{42};
    for (int i = 0; i < 100; ++i) ASSERT_EQ(first.next(), second.next());
}

TEST(Random, StreamsDoNotDependOnDrawsFromTheirParent) {
    Random parent{7};
    Random before = parent.stream("links", 3);
    parent.next();
    Random after = parent.stream("links", 3);
    ASSERT_EQ(before.next(), after.next());
    ASSERT_NE(parent.stream("links", 3).next(), parent.stream("links", 4).next());
    ASSERT_NE(parent.stream("links", 3).next(), parent.stream("nodes", 3).next());
}

TEST(Random, ExponentialHasTheMeanAskedFor) {
    Random random{2};
    double sum = 0;
    constexpr int draws = 200'000;
    for (int i = 0; i < draws; ++i) {
        sum += static_cast<double>(random.exponential(seconds(10)).microseconds);
    }
    ASSERT_NEAR(sum / draws, 1e7, 1e7 * 5 / std::sqrt(static_cast<double>(draws)));
}

TEST(Random, BelowStaysBelowAndReachesEverything) {
    Random random{3};
    std::array<int, 7> counts{};
    for (int i = 0; i < 7000; ++i) ++counts.at(random.below(7));
    for (const int count : counts) ASSERT_NEAR(count, 1000, 200);
}

// Without a second draw, half of the numbers below 3 * 2^62 would be multiples of three.
TEST(Random, BelowHasNoBiasUnderALargeBound) {
    Random random{4};
    int multiples = 0;
    for (int i = 0; i < 3'000; ++i) multiples += random.below(std::uint64_t{3} << 62U) % 3 == 0;
    EXPECT_NEAR(multiples, 1'000, 130);
}

TEST(Random, BetweenTakesTheWidestRange) {
    EXPECT_EQ(Random{5}.between(INT64_MIN, INT64_MAX), static_cast<std::int64_t>(Random{5}.next()));
}

}  // namespace
}  // namespace bezant
