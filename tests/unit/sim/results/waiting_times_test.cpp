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
    const Time end = Time{} + longest;
    std::vector<Wait> waits;
    for (int i = 0; i < 50'000; ++i) {
        const Duration time = random.exponential(seconds(100));
        const Duration watched{random.between(0, longest.microseconds)};
        waits.push_back({end - watched, std::nullopt});
        if (time <= watched) waits.back().until = end - watched + time;
    }
    return waiting_times(waits, end);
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
    std::vector<Wait> waits;
    for (int count = 1; count <= 200; ++count) {
        ended.push_back(microseconds(std::int64_t{2} * count));
        waits.push_back({Time{}, Time{} + ended.back()});
        const Summary::Confirmation times = waiting_times(waits, Time{});
        EXPECT_EQ(times.p50, ended[(ended.size() - 1) / 2]);
        EXPECT_EQ(times.p99, ended[(99 * ended.size() - 1) / 100]);
        EXPECT_EQ(times.mean, microseconds(count + 1));
        EXPECT_FALSE(times.is_bound(1));
    }
}

Wait wait_of(std::int64_t since, std::optional<std::int64_t> until) {
    const auto time_of = [](std::int64_t count) { return Time{} + seconds(count); };
    return {time_of(since), until.transform(time_of)};
}

TEST(Stalls, LastFromTheFirstPaymentOfAnOutageUntilItsEnd) {
    const Time end = Time{} + seconds(100);
    EXPECT_FALSE(stalls_among({}, end, seconds(5)).longest);
    const std::array waits{wait_of(1, 2),   wait_of(10, 40), wait_of(30, 40), wait_of(35, 47),
                           wait_of(50, 51), wait_of(80, {}), wait_of(90, {})};
    const Summary::Stalls stalls = stalls_among(waits, end, seconds(5));
    EXPECT_EQ(std::tuple(stalls.count, stalls.total, stalls.longest),
              std::tuple(3U, seconds(30 + 7 + 20), seconds(30)));
}

TEST(Stalls, AreNotShortenedByASmallBlockThatHasOnlyAYoungPayment) {
    const std::array waits{wait_of(10, 902), wait_of(500, 901), wait_of(890, 900)};
    EXPECT_EQ(stalls_among(waits, Time{} + seconds(1'000), seconds(5)).longest, seconds(890));
}

TEST(Stalls, AreNotMadeOfIdleTimeByPaymentsThatOthersOvertake) {
    Random random{1};
    std::vector<Wait> waits;
    for (std::int64_t at = 0; at < 2'000; at += 20) {
        waits.push_back(wait_of(at + 15, at + 16));
        if (random.chance(1, 4)) waits.push_back(wait_of(at, {}));
    }
    const Summary::Stalls stalls = stalls_among(waits, Time{} + seconds(2'060), seconds(5));
    EXPECT_EQ(std::tuple(stalls.count, stalls.longest), std::tuple(0U, seconds(1)));
}

}  // namespace
}  // namespace bezant::sim
