// SPDX-License-Identifier: Apache-2.0
#include "node/driver/mining_pace.hpp"

#include <gtest/gtest.h>

namespace bezant::node {
namespace {

MiningPace::Moment at_millisecond(int count) {
    return MiningPace::Moment{std::chrono::milliseconds{count}};
}

MiningPace running_pace(double rate) {
    MiningPace pace{rate};
    pace.set_running(true, at_millisecond(0));
    return pace;
}

/// Takes single attempts until one is refused, as any number of threads would, and counts them.
int attempts_at(MiningPace& pace, int millisecond) {
    int count = 0;
    while (pace.take(1, at_millisecond(millisecond))) ++count;
    return count;
}

TEST(MiningPace, ANewJobDoesNotDiscardTheTimeWaited) {
    for (const double rate : {0.2, 7.0, 250.0}) {
        for (const int job_length : {10, 3'000, 10'000}) {
            MiningPace pace{rate};
            int attempts = 0;
            for (int now = 0; now <= 100'000; now += 10) {
                if (now % job_length == 0) pace.set_running(true, at_millisecond(now));
                attempts += attempts_at(pace, now);
            }
            EXPECT_NEAR(attempts, 100 * rate, 1) << "jobs of " << job_length << " ms";
        }
    }
}

TEST(MiningPace, APauseNeitherEarnsNorDiscardsAttempts) {
    MiningPace pace = running_pace(0.25);
    pace.set_running(false, at_millisecond(3'000));
    pace.set_running(true, at_millisecond(60'000));
    EXPECT_EQ(attempts_at(pace, 60'000), 0);
    EXPECT_EQ(pace.retry_at(1), at_millisecond(61'000));
    EXPECT_EQ(attempts_at(pace, 61'000), 1);
}

TEST(MiningPace, ALateMinerCatchesUpButASuspendedOneDoesNot) {
    MiningPace pace = running_pace(100);
    EXPECT_EQ(attempts_at(pace, 85), 8);
    EXPECT_EQ(attempts_at(pace, 3'600'000), 1 + 10);
}

TEST(MiningPace, AttemptsThatWereNotMadeCostNothing) {
    MiningPace pace = running_pace(8);
    ASSERT_TRUE(pace.take(8, at_millisecond(1'000)));
    pace.refund(6);
    EXPECT_EQ(pace.retry_at(8), at_millisecond(1'250));
}

TEST(MiningPace, NoRateMakesAMinerAskAgainAtOnce) {
    for (const double rate : {1e-300, 1e-12, 3.0, 1e15}) {
        MiningPace pace = running_pace(rate);
        ASSERT_EQ(attempts_at(pace, 0), 0);
        EXPECT_GT(pace.retry_at(1), at_millisecond(0)) << rate;
    }
}

}  // namespace
}  // namespace bezant::node
