// SPDX-License-Identifier: Apache-2.0
#include "sim/results/waiting_times.hpp"

#include <gtest/gtest.h>

#include <cmath>
#include <numbers>

#include "core/base/random.hpp"

namespace bezant::sim {
namespace {

/// Estimates exponential times with a mean of 100 s, each of which is watched for up to this long.
Summary::Confirmation watched_for_up_to(Duration longest) {
    Random random{1};
    std::vector<Duration> ended;
    std::vector<Duration> censored;
    for (int i = 0; i < 50'000; ++i) {
        const Duration time = random.exponential(seconds(100));
        const Duration watched{random.between(0, longest.microseconds)};
        (time <= watched ? ended : censored).push_back(std::min(time, watched));
    }
    return waiting_times(ended, censored);
}

TEST(WaitingTimes, FindTheTrueMedianThoughHalfAreCensored) {
    const Summary::Confirmation times = watched_for_up_to(seconds(150));
    EXPECT_GT(times.censored, times.samples);
    EXPECT_FALSE(times.is_bound(0.5));
    EXPECT_NEAR(static_cast<double>(times.p50.microseconds), 1e8 * std::numbers::ln2, 2e6);
    EXPECT_TRUE(times.is_bound(0.9));
    EXPECT_NEAR(static_cast<double>(times.p90.microseconds), 150e6, 1e6);
    EXPECT_NEAR(static_cast<double>(times.mean.microseconds), 1e8 * (1 - std::exp(-1.5)), 1e6);
}

TEST(WaitingTimes, AreThePlainQuantilesIfAllHaveEnded) {
    std::vector<Duration> ended;
    for (int count = 1; count <= 200; ++count) {
        ended.push_back(microseconds(std::int64_t{2} * count));
        const Summary::Confirmation times = waiting_times(ended, {});
        EXPECT_EQ(times.p50, ended[(ended.size() - 1) / 2]);
        EXPECT_EQ(times.p99, ended[(99 * ended.size() - 1) / 100]);
        EXPECT_EQ(times.mean, microseconds(count + 1));
        EXPECT_FALSE(times.is_bound(1));
    }
}

}  // namespace
}  // namespace bezant::sim
