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
    // The observed time is the smaller of the two draws. A tenth of them exceed 107 s.
    EXPECT_NEAR(static_cast<double>(times.p90.microseconds), 107e6, 2e6);
    EXPECT_LT(times.mean, seconds(100));
}

TEST(WaitingTimes, NoBoundIsAboveTheTruthOrFallsWithTime) {
    Random random{1};
    for (int run = 0; run < 300; ++run) {
        std::vector<Wait> truth;
        const Time outage_end = Time{} + seconds(random.between(100, 200));
        for (auto left = random.between(1, 30); left > 0; --left) {
            const Time since = Time{} + seconds(random.between(0, 100));
            truth.push_back({since, random.chance(2, 3) ? outage_end : since + seconds(1)});
        }
        Summary::Confirmation before;
        for (Time end = Time{} + seconds(100); end <= Time{} + seconds(210);
             end = end + seconds(10)) {
            std::vector<Wait> seen = truth;
            for (Wait& each : seen)
                if (each.until > end) each.until.reset();
            const Summary::Confirmation now = waiting_times(seen, end);
            EXPECT_TRUE(!before.is_bound(0.5) || before.p50 <= now.p50);
            EXPECT_TRUE(!before.is_bound(0.9) || before.p90 <= now.p90);
            EXPECT_TRUE(!before.is_bound(1) || before.mean <= now.mean);
            before = now;
        }
    }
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

TEST(Stalls, CountAPaymentThatIsNeverConfirmed) {
    const std::array waits{wait_of(60, {}), wait_of(599, 600), wait_of(610, 611)};
    const Summary::Stalls stalls = stalls_among(waits, Time{} + seconds(700), seconds(5));
    EXPECT_EQ(std::tuple(stalls.count, stalls.total, stalls.longest),
              std::tuple(3U, seconds(640), seconds(540)));
}

}  // namespace
}  // namespace bezant::sim
