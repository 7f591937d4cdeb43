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

/// Finds the stalls second by second.
Summary::Stalls naive_stalls(const std::vector<Wait>& waits, Time end, Duration stall_min) {
    Summary::Stalls stalls{.count = 0, .total = {}, .longest = Duration{}};
    Duration span;
    for (Time now; now < end; now = now + seconds(1)) {
        const auto waits_now = [&](const Wait& each) {
            return each.since <= now && now < each.until.value_or(end);
        };
        if (std::ranges::any_of(waits, waits_now)) span = span + seconds(1);
        if (std::ranges::count(waits, now + seconds(1), &Wait::until) == 0 &&
            now + seconds(1) < end)
            continue;
        stalls.longest = std::max(span, *stalls.longest);
        if (span >= stall_min) {
            ++stalls.count;
            stalls.total = stalls.total + span;
        }
        span = {};
    }
    return stalls;
}

TEST(Stalls, AreTheSpansInWhichAWaitGoesOnAndNoneEnds) {
    const Time end = Time{} + seconds(60);
    EXPECT_FALSE(stalls_among({}, end, seconds(5)).longest);
    Random random{1};
    for (int run = 0; run < 500; ++run) {
        std::vector<Wait> waits(1 + random.index_below(8));
        for (Wait& wait : waits) {
            wait.since = Time{} + seconds(random.between(0, 59));
            const Time until = wait.since + seconds(random.between(1, 20));
            if (until <= end) wait.until = until;
        }
        const Summary::Stalls found = stalls_among(waits, end, seconds(5));
        const Summary::Stalls expected = naive_stalls(waits, end, seconds(5));
        EXPECT_EQ(std::tie(found.count, found.total, found.longest),
                  std::tie(expected.count, expected.total, expected.longest))
            << run;
    }
}

}  // namespace
}  // namespace bezant::sim
