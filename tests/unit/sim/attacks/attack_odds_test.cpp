// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/odds.hpp"

#include "sim/attacks/theory/delayed_race.hpp"

#include <gtest/gtest.h>

#include <array>
#include <cmath>

namespace bezant::sim {
namespace {

/// Returns the chance in thousandths of a per cent, as the paper prints it.
long thousandths_of_percent(PartsPerMillion share, std::uint32_t confirmations) {
    return std::lround(double_spend_odds(share, confirmations) * 100'000);
}

// Rosenfeld 2012, "Analysis of hashrate-based double-spending", table 1: rows q = 10 % and 30 %.
TEST(DoubleSpendOdds, MatchThePublishedTable) {
    constexpr std::array<long, 6> tenth{20'000, 5'600, 1'712, 546, 178, 59};
    constexpr std::array<long, 6> three_tenths{60'000, 43'200, 32'616, 25'207, 19'762, 15'645};
    for (std::uint32_t n = 1; n <= tenth.size(); ++n) {
        EXPECT_EQ(thousandths_of_percent(100'000, n), tenth.at(n - 1)) << n;
        EXPECT_EQ(thousandths_of_percent(300'000, n), three_tenths.at(n - 1)) << n;
    }
}

TEST(DoubleSpendOdds, AreOneFromHalfOfTheHashRateOnAndWithoutConfirmations) {
    EXPECT_EQ(double_spend_odds(500'000, 6), 1.0);
    EXPECT_EQ(double_spend_odds(600'000, 100), 1.0);
    EXPECT_EQ(double_spend_odds(100'000, 0), 1.0);
    EXPECT_EQ(double_spend_odds(0, 1), 0.0);
}

TEST(DoubleSpendOdds, GrowWithTheShareAndFallWithEveryConfirmation) {
    for (PartsPerMillion share = 10'000; share < 500'000; share += 10'000) {
        for (std::uint32_t n = 1; n <= 30; ++n) {
            EXPECT_LT(double_spend_odds(share, n + 1), double_spend_odds(share, n));
            EXPECT_LE(double_spend_odds(share - 10'000, n), double_spend_odds(share, n));
        }
    }
}

TEST(DelayedDoubleSpendOdds, AreThoseOfRosenfeldWithoutDelays) {
    for (const PartsPerMillion share : {0U, 100'000U, 300'000U, 450'000U, 499'000U})
        for (std::uint32_t n = 1; n <= 10; ++n)
            EXPECT_NEAR(double_spend_odds(share, n, RaceDelays{}), double_spend_odds(share, n),
                        1e-9)
                << share << ", " << n;
}

TEST(DelayedDoubleSpendOdds, GrowWhereOnlyTheOthersLoseWorkAndFallWithTheirLead) {
    const double odds = double_spend_odds(300'000, 3);
    EXPECT_GT(double_spend_odds(300'000, 3, {.others = 0.1}), odds + 0.02);
    EXPECT_LT(double_spend_odds(300'000, 3, {.public_lead = 0.1}), odds - 0.005);
    EXPECT_GT(double_spend_odds(300'000, 3, {.secret_lead = 0.1}), odds + 0.005);
    EXPECT_EQ(double_spend_odds(400'000, 3, {.others = 0.6}), 1) << "the others are slower";
}

TEST(ChanceOfNone, FollowsThePoissonDistribution) {
    for (const double expected : {0.0, 0.001, 0.4, 1.0, 7.0, 30.0})
        EXPECT_NEAR(chance_of_none(expected), std::exp(-expected), 1e-15);
}

// The chance to catch up is that of the gambler's ruin.
TEST(HopelessDeficit, IsMadeUpForLessThanOnceIn100000Times) {
    EXPECT_EQ(hopeless_deficit(100'000), 6U);
    EXPECT_EQ(hopeless_deficit(300'000), 14U);
    EXPECT_EQ(hopeless_deficit(500'000), 100U);
    EXPECT_EQ(hopeless_deficit(700'000), 14U);
}

}  // namespace
}  // namespace bezant::sim
