// SPDX-License-Identifier: Apache-2.0
// Intervals for events in several runs, and for differences between two series of runs.
#include "study/statistics/events_of_runs.hpp"

#include <gtest/gtest.h>

#include <cmath>
#include <vector>

#include "core/base/random.hpp"
#include "study/statistics/difference.hpp"
#include "study/statistics/proportion.hpp"

namespace bezant::statistics {
namespace {

SampleMean mean_of_runs(const std::vector<double>& values) {
    SampleMean mean;
    for (const double value : values) mean.add(value);
    return mean;
}

double draw_uniform(Random& random) {
    return (static_cast<double>(random.next() >> 11U) + 0.5) * 0x1p-53;
}

/// Draws a Poisson number by counting arrivals (Knuth).
double poisson(Random& random, double mean) {
    double count = 0;
    for (double time = -std::log(draw_uniform(random)); time < mean;
         time -= std::log(draw_uniform(random)))
        ++count;
    return count;
}

/// Draws how many events a run has if they come in groups of this size, by chance.
double grouped(Random& random, double mean, double group) {
    return group * poisson(random, mean / group);
}

TEST(EventsOfRuns, HaveAnIntervalThoughNothingHappened) {
    const Interval events = interval_of_events(mean_of_runs({0, 0, 0, 0, 0, 0, 0, 0, 0, 0}));
    EXPECT_EQ(events.low, 0);
    EXPECT_NEAR(events.high, 0.384, 0.001) << "1.96² events in ten runs";
    const Interval shares = interval_of_shares(mean_of_runs({0, 0}), 1'000);
    EXPECT_EQ(shares, interval_of_proportion(0, 1'000));
    EXPECT_EQ(interval_of_shares(mean_of_runs({1, 1}), 1'000).high, 1);
}

TEST(EventsOfRuns, AreNeverNarrowerThanChance) {
    // The runs are more alike than independent events allow.
    const Interval even = interval_of_events(mean_of_runs({5, 5, 5, 5}));
    EXPECT_NEAR(even.low, 12.95 / 4, 0.01) << "score interval of 20 events: 12.95 to 30.89";
    EXPECT_NEAR(even.high, 30.89 / 4, 0.01);
    const Interval shares = interval_of_shares(mean_of_runs({0.1, 0.1, 0.1}), 300);
    const Interval wilson = interval_of_proportion(30, 300);
    EXPECT_NEAR(shares.low, wilson.low, 1e-12);
    EXPECT_NEAR(shares.high, wilson.high, 1e-12);
}

TEST(EventsOfRuns, AreWiderIfRunsDiffer) {
    const Interval even = interval_of_events(mean_of_runs({5, 5, 5, 5}));
    const Interval uneven = interval_of_events(mean_of_runs({0, 0, 0, 20}));
    EXPECT_GT(uneven.half_width(), 3 * even.half_width());
    EXPECT_GE(uneven.low, 0);
    const Interval shares = interval_of_shares(mean_of_runs({0, 0, 1, 1}), 4'000);
    EXPECT_GE(shares.low, 0);
    EXPECT_LE(shares.high, 1);
    EXPECT_GT(shares.half_width(), 0.3);
}

/// How many of these intervals contain the truth, for events that come in groups.
struct Held {
    double means = 0;
    double shares = 0;
    double differences = 0;
};
Held held_of(double mean, double group, std::size_t runs) {
    constexpr double cases = 1'000;
    constexpr int sweeps = 4'000;
    Random random{runs};
    Held held;
    const auto count = [](double& kind, const Interval& interval, double truth) {
        kind += interval.low <= truth && truth <= interval.high ? 1.0 / sweeps : 0;
    };
    for (int sweep = 0; sweep < sweeps; ++sweep) {
        std::vector<double> cell;
        std::vector<double> other;
        SampleMean shares;
        for (std::size_t run = 0; run < runs; ++run) {
            const double common = grouped(random, mean / 2, group);
            cell.push_back(common + grouped(random, mean / 2, group));
            other.push_back(common + grouped(random, mean, group));
            shares.add(cell.back() / cases);
        }
        const SampleMean first = mean_of_runs(cell);
        const SampleMean second = mean_of_runs(other);
        count(held.means, interval_of_events(first), mean);
        count(held.shares, interval_of_shares(shares, cases * static_cast<double>(runs)),
              mean / cases);
        count(held.differences,
              interval_of_difference({second.mean(), interval_of_events(second)},
                                     {first.mean(), interval_of_events(first)},
                                     correlation_of(other, cell)),
              mean / 2);
    }
    return held;
}

// With 4,000 sweeps, a proportion of 0.95 has a standard error of 0.0034.
TEST(EventsOfRuns, NinetyFiveOfAHundredIntervalsContainTheTruth) {
    for (const std::size_t runs : {10U, 20U, 40U}) {
        for (const double group : {1.0, 3.0}) {
            const Held held = held_of(10, group, runs);
            for (const double each : {held.means, held.shares, held.differences}) {
                EXPECT_GE(each, 0.935) << runs << " runs, groups of " << group;
                EXPECT_LE(each, 0.975) << runs << " runs, groups of " << group;
            }
        }
    }
}

TEST(Difference, OfStudentsIntervalsIsThatOfThePairs) {
    const std::vector<double> cell{4, 7, 1, 9, 6};
    const std::vector<double> baseline{3, 5, 2, 6, 6};
    SampleMean pairs;
    for (std::size_t i = 0; i < cell.size(); ++i) pairs.add(cell[i] - baseline[i]);
    const SampleMean first = mean_of_runs(cell);
    const SampleMean second = mean_of_runs(baseline);
    const Interval interval =
        interval_of_difference({first.mean(), *first.interval()},
                               {second.mean(), *second.interval()}, correlation_of(cell, baseline));
    EXPECT_NEAR(interval.low, pairs.interval()->low, 1e-12);
    EXPECT_NEAR(interval.high, pairs.interval()->high, 1e-12);
}

TEST(Difference, OfEventsThatNeverHappenedReachesAsFarAsBothIntervals) {
    const Interval none = interval_of_events(mean_of_runs({0, 0, 0}));
    const Interval interval = interval_of_difference({0, none}, {0, none}, 0);
    EXPECT_EQ(interval, (Interval{-none.high, none.high}));
}

TEST(Difference, ConstantSeriesAreNotCorrelated) {
    EXPECT_EQ(correlation_of({1, 1, 1}, {1, 2, 3}), 0);
    EXPECT_NEAR(correlation_of({1, 2, 3}, {2, 4, 6}), 1, 1e-12);
    EXPECT_NEAR(correlation_of({1, 2, 3}, {3, 2, 1}), -1, 1e-12);
}

}  // namespace
}  // namespace bezant::statistics
