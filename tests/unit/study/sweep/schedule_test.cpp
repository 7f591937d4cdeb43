// SPDX-License-Identifier: Apache-2.0
// The order of runs, and which of them count.
#include "study/sweep/schedule.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <cmath>
#include <set>

#include "core/base/random.hpp"

namespace bezant::sweep {
namespace {

using testing::ElementsAre;

Plan plan_with(std::uint32_t cells, std::uint32_t seeds) {
    Plan plan;
    plan.seeds = seeds;
    plan.cells.resize(cells);
    return plan;
}

Schedule::Watched number(double value) {
    return Schedule::WatchedValue{report::MeasureLaw::Kind::number, {value}};
}

/// The watched measure of a run. By it, some cells end early and some never do. One run in seven
/// does not have it.
Schedule::Watched value_of(Job job) {
    if (job.number % 7 == 3) return std::nullopt;
    const double spread = job.cell % 2 == 0 ? 1.0 : 100.0;
    Random random = Random{job.cell}.stream("value", job.number);
    return number(spread * static_cast<double>(random.below(1'000)) / 1'000.0);
}

/// Does all runs with this number of workers. `random` decides which of them finishes next.
std::set<Job> counted_runs(const Plan& plan, std::size_t workers, Random random,
                           std::set<Job> done_before = {}) {
    Schedule schedule{plan};
    std::set<Job> counted;
    const auto finish = [&](Job job) {
        const auto effect = schedule.finish(job, value_of(job));
        if (effect.counts) counted.insert(job);
        if (effect.closed_at) {
            std::erase_if(counted, [&](Job other) {
                return other.cell == job.cell && other.number >= *effect.closed_at;
            });
        }
    };
    for (const Job job : done_before) finish(job);
    std::vector<Job> running;
    std::set<Job> given_out;
    for (;;) {
        while (running.size() < workers) {
            const auto job = schedule.next();
            if (!job) break;
            EXPECT_TRUE(given_out.insert(*job).second) << "no run is given out twice";
            EXPECT_FALSE(done_before.contains(*job)) << "no run is done again";
            running.push_back(*job);
        }
        if (running.empty()) break;
        const auto chosen =
            running.begin() + static_cast<std::ptrdiff_t>(random.below(running.size()));
        const Job job = *chosen;
        running.erase(chosen);
        finish(job);
    }
    EXPECT_TRUE(schedule.is_complete());
    EXPECT_EQ(schedule.done(), counted.size());
    EXPECT_EQ(schedule.total(), counted.size());
    return counted;
}

StopRule rule() {
    return {.measure = "x", .half_width = 0.3, .relative_half_width = {}, .seeds_min = 4};
}

TEST(Schedule, GivesOutAllRunsInOrder) {
    const Plan plan = plan_with(2, 2);
    Schedule schedule{plan};
    std::vector<Job> jobs;
    while (const auto job = schedule.next()) jobs.push_back(*job);
    EXPECT_THAT(jobs, ElementsAre(Job{0, 0}, Job{0, 1}, Job{1, 0}, Job{1, 1}));
}

TEST(Schedule, DoesNotGiveOutFinishedRuns) {
    const Plan plan = plan_with(2, 2);
    Schedule schedule{plan};
    schedule.finish({0, 1}, {});
    schedule.finish({1, 0}, {});
    std::vector<Job> jobs;
    while (const auto job = schedule.next()) jobs.push_back(*job);
    EXPECT_THAT(jobs, ElementsAre(Job{0, 0}, Job{1, 1}));
    EXPECT_EQ(schedule.done(), 2U);
    EXPECT_EQ(schedule.total(), 4U);
}

TEST(Schedule, GivesOutCertainRunsFirst) {
    Plan plan = plan_with(2, 10);
    plan.stop = rule();
    Schedule schedule{plan};
    std::vector<Job> jobs;
    for (int i = 0; i < 9; ++i) jobs.push_back(*schedule.next());
    EXPECT_THAT(jobs, ElementsAre(Job{0, 0}, Job{0, 1}, Job{0, 2}, Job{0, 3}, Job{1, 0}, Job{1, 1},
                                  Job{1, 2}, Job{1, 3}, Job{0, 4}));
}

TEST(Schedule, ACellEndsWhenItsIntervalIsNarrow) {
    Plan plan = plan_with(1, 100);
    plan.stop = rule();
    Schedule schedule{plan};
    for (std::uint32_t run = 0; run < 4; ++run) {
        ASSERT_EQ(schedule.next(), (Job{0, run}));
        const auto effect = schedule.finish({0, run}, number(5.0 + 0.01 * run));
        EXPECT_EQ(effect.closed_at, run == 3 ? std::optional{4U} : std::nullopt);
    }
    EXPECT_EQ(schedule.next(), std::nullopt);
    EXPECT_TRUE(schedule.is_complete());
    EXPECT_FALSE(schedule.finish({0, 4}, {}).counts);
}

TEST(Schedule, RelativeWidthsArePartsOfTheMean) {
    Plan plan = plan_with(1, 100);
    plan.stop =
        StopRule{.measure = "x", .half_width = {}, .relative_half_width = 0.1, .seeds_min = 2};
    Schedule schedule{plan};
    for (const double value : {-100.0, -100.01}) {
        const Job job = *schedule.next();
        schedule.finish(job, number(value));
    }
    EXPECT_EQ(schedule.limit(0), 2U);
}

/// How many runs a cell has if the measure has this value in all of them.
std::uint32_t runs_if_all_are(report::MeasureLaw::Kind law, MeasuredValue value, StopRule rule) {
    Plan plan = plan_with(1, 100);
    plan.stop = std::move(rule);
    Schedule schedule{plan};
    while (const auto job = schedule.next())
        schedule.finish(*job, Schedule::WatchedValue{law, value});
    return schedule.limit(0);
}

TEST(Schedule, EqualRunsEndACellOnlyIfTheirValueIsExact) {
    using Law = report::MeasureLaw::Kind;
    const StopRule relative{
        .measure = "x", .half_width = {}, .relative_half_width = 0.1, .seeds_min = 5};
    const StopRule absolute{
        .measure = "x", .half_width = 0.1, .relative_half_width = {}, .seeds_min = 5};
    for (const Law law : {Law::number, Law::events, Law::tally, Law::share, Law::truth}) {
        EXPECT_EQ(runs_if_all_are(law, {0, 100}, relative), 100U)
            << "no relative width is reached if nothing happens";
    }
    EXPECT_EQ(runs_if_all_are(Law::number, {7}, relative), 100U);
    EXPECT_EQ(runs_if_all_are(Law::exact, {7}, relative), 5U);
    EXPECT_EQ(runs_if_all_are(Law::exact, {0}, relative), 5U);
    // After n runs without an event, the half width is z² / 2n. For 38 runs, z is 2.72.
    EXPECT_EQ(runs_if_all_are(Law::events, {0}, absolute), 38U);
    // The same for shares of 100 cases a run is z² / 2 (100 n + z²).
    EXPECT_EQ(runs_if_all_are(Law::share, {0, 100}, absolute), 5U);
}

/// A measure whose true mean is known, and a width at which stopping costs much coverage.
struct KnownMean {
    std::string_view name;
    report::MeasureLaw::Kind law;
    double (*value_at)(double uniform);
    double mean;
    std::optional<double> half_width;
    std::optional<double> relative_half_width;
};

/// The share of 2,000 cells whose last interval contains the true mean.
double coverage_of(const KnownMean& known) {
    constexpr std::uint32_t cells = 2'000;
    Plan plan = plan_with(1, 1'000);
    plan.stop = StopRule{"x", known.half_width, known.relative_half_width};
    double covered = 0;
    for (std::uint32_t cell = 0; cell < cells; ++cell) {
        Random random = Random{cell}.stream(known.name);
        Schedule schedule{plan};
        Estimator reported{known.law, /*may_stop_early=*/true};
        while (const auto job = schedule.next()) {
            const double uniform = (static_cast<double>(random.below(1'000'000)) + 0.5) / 1e6;
            const MeasuredValue value{known.value_at(uniform)};
            reported.add(value);
            schedule.finish(*job, Schedule::WatchedValue{known.law, value});
        }
        const statistics::Interval interval = *reported.estimate().interval;
        if (interval.low <= known.mean && known.mean <= interval.high) ++covered;
    }
    return covered / cells;
}

TEST(Schedule, IntervalsOfCellsThatEndEarlyContainTheTrueMean) {
    using Law = report::MeasureLaw::Kind;
    const auto exponential = [](double u) { return -std::log(u); };
    for (const KnownMean& known : std::initializer_list<KnownMean>{
             {"uniform", Law::number, [](double u) { return u; }, 0.5, 0.2, {}},
             {"exponential", Law::number, exponential, 1, 0.45, {}},
             {"exponential, relative", Law::number, exponential, 1, {}, 0.8},
             {"even odds", Law::truth, [](double u) { return u < 0.5 ? 1.0 : 0.0; }, 0.5, 0.2, {}},
             {"rare", Law::truth, [](double u) { return u < 0.05 ? 1.0 : 0.0; }, 0.05, {}, 1.5}}) {
        const double coverage = coverage_of(known);
        RecordProperty(std::string{known.name}, std::to_string(coverage));
        EXPECT_GE(coverage, 0.935) << known.name;
    }
}

// The number of workers and an interruption at any point make no difference.
TEST(Schedule, TheSameRunsCountInAnyOrder) {
    rc::check([] {
        Plan plan = plan_with(*rc::gen::inRange<std::uint32_t>(1, 6),
                              *rc::gen::inRange<std::uint32_t>(4, 40));
        if (*rc::gen::arbitrary<bool>()) plan.stop = rule();
        const auto in_order = counted_runs(plan, 1, Random{0});
        const auto workers = *rc::gen::inRange<std::size_t>(1, 9);
        const Random random{*rc::gen::arbitrary<std::uint64_t>()};
        RC_ASSERT(counted_runs(plan, workers, random) == in_order);
        std::set<Job> some;
        for (const Job job : in_order) {
            if (*rc::gen::arbitrary<bool>()) some.insert(job);
        }
        RC_ASSERT(counted_runs(plan, workers, random, some) == in_order);
    });
}

TEST(Schedule, TheTestHasCellsThatEndEarlyAndOthers) {
    Plan plan = plan_with(2, 40);
    plan.stop = rule();
    const auto counted = counted_runs(plan, 3, Random{1});
    EXPECT_LT(std::ranges::count(counted, 0U, &Job::cell), 40);
    EXPECT_EQ(std::ranges::count(counted, 1U, &Job::cell), 40);
}

}  // namespace
}  // namespace bezant::sweep
