// SPDX-License-Identifier: Apache-2.0
// The suite agrees with theory, and reports a disagreement when the simulated scenarios are
// modified.
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <string>
#include <thread>

#include "study/fidelity/check.hpp"
#include "study/fidelity/power.hpp"

namespace bezant::fidelity {
namespace {

/// Runs jobs on two threads, so that this longest of the test programs does not end alone.
Plan plan_of(double scale) {
    Plan plan;
    plan.scale = scale;
    plan.runner = [](std::size_t count, const std::function<void(std::size_t)>& job) {
        std::atomic<std::size_t> next = 0;
        const auto work = [&] {
            for (std::size_t i = next++; i < count; i = next++) job(i);
        };
        const std::jthread other{work};
        work();
    };
    return plan;
}

const Check& check_named(std::string_view name) {
    return *std::ranges::find(checks(), name, &Check::name);
}

std::string disagreeing(const std::vector<Finding>& findings) {
    std::string text;
    for (const Finding& finding : findings) {
        if (!finding.agrees() && !finding.known_to_differ) text += finding.what + "; ";
    }
    return text;
}

std::string disagreement_with(std::string_view name, double scale,
                              const std::function<void(sim::Scenario&)>& modify = {}) {
    Plan plan = plan_of(scale);
    plan.modify = modify;
    return disagreeing(check_named(name).run(plan));
}

TEST(Finding, AgreesIfTheIntervalContainsTheExpectedValue) {
    Finding finding{.what = "", .expected = 2, .simulated = 2.5, .interval = {2, 3}, .samples = 9};
    EXPECT_TRUE(finding.agrees());
    finding.expected = 1.99;
    EXPECT_FALSE(finding.agrees());
    finding.p_value = 0.002;
    EXPECT_TRUE(finding.agrees()) << "a test of fit decides";
    finding.p_value = 0.0009;
    EXPECT_FALSE(finding.agrees());
}

TEST(Plan, ScalesAndGivesEachRunItsOwnSeed) {
    const Plan plan = plan_of(0.25);
    EXPECT_EQ(plan.scaled(1'000, 10), 250U);
    EXPECT_EQ(plan.scaled(1'000, 400), 400U);
    EXPECT_NE(plan.seed_of("a", 0), plan.seed_of("a", 1));
    EXPECT_NE(plan.seed_of("a", 0), plan.seed_of("b", 0));
    EXPECT_EQ(plan.seed_of("a", 0), plan.seed_of("a", 0));
}

/// The amount of simulation of `bezant bench fidelity --quick`.
constexpr double quick = 0.1;

TEST(Power, IsTheChanceThatTheIntervalOfAWrongModelMissesTheTruth) {
    // The interval extends 3.29 standard deviations to either side, so each is 1 here.
    Finding finding{.what = "",
                    .expected = 10,
                    .simulated = 10.5,
                    .interval = {10.5 - 3.2905, 10.5 + 3.2905},
                    .samples = 9};
    EXPECT_EQ(chance_to_notice(finding), 0);
    EXPECT_FALSE(power_of({finding, finding}));
    finding.wrong = WrongModel{"a test", 10 + 3.2905};
    EXPECT_NEAR(chance_to_notice(finding), 0.5, 0.001);
    finding.wrong->value = 10 - 3.2905 - 1.6449;
    EXPECT_NEAR(chance_to_notice(finding), 0.95, 0.001);
    const auto power = power_of({finding, finding});
    ASSERT_TRUE(power);
    EXPECT_EQ(power->wrong, "a test");
    EXPECT_NEAR(power->wrong_fails, 1 - 0.05 * 0.05, 0.0002);
    EXPECT_NEAR(power->right_fails, 0.002, 0.0001);
}

/// Checks that this comparison agrees though it could have disagreed: that it notices its wrong
/// model nearly always, and that all shares are shares.
void expect_good(std::string_view name) {
    const Check& check = check_named(name);
    const std::vector<Finding> findings = check.run(plan_of(quick));
    EXPECT_EQ(disagreeing(findings), "");
    const auto power = power_of(findings);
    ASSERT_TRUE(power);
    EXPECT_GT(power->wrong_fails, 0.98);
    EXPECT_LT(power->right_fails, 0.01);
    for (const Finding& finding : findings) {
        if (check.unit != "%") continue;
        EXPECT_GE(finding.interval.low, 0) << finding.what;
        EXPECT_LE(finding.interval.high, percent) << finding.what;
    }
}

void add_a_tenth(std::uint64_t& hash_rate) { hash_rate += hash_rate / 10; }

TEST(Fidelity, AgreesOnTheTimeBetweenBlocks) { expect_good("intervals"); }

TEST(Fidelity, FindsATenthMoreHashRate) {
    EXPECT_NE(
        disagreement_with("intervals", quick,
                          [](sim::Scenario& scenario) { add_a_tenth(scenario.mining.hash_rate); }),
        "");
}

TEST(Fidelity, AgreesOnTheFinalityOfSigners) {
    EXPECT_EQ(disagreement_with("finality", quick), "");
}

TEST(Fidelity, FindsMessagesOfSignersThatTakeTenMillisecondsLonger) {
    EXPECT_NE(
        disagreement_with("finality", quick,
                          [](sim::Scenario& scenario) { scenario.link.jitter = milliseconds(20); }),
        "");
}

TEST(Fidelity, AgreesOnTheTimeWithAQuorum) { expect_good("quorum"); }

TEST(Fidelity, FindsSignersWhoAreAwayForTwiceAsLong) {
    EXPECT_NE(disagreement_with("quorum", quick,
                                [](sim::Scenario& scenario) {
                                    scenario.churn.offline_mean = scenario.churn.offline_mean * 2;
                                }),
              "");
}

TEST(Fidelity, AgreesOnRevenue) { expect_good("revenue"); }

TEST(Fidelity, FindsAMinerThatWinsATenthMoreThanItsShare) {
    EXPECT_NE(disagreement_with("revenue", quick,
                                [](sim::Scenario& scenario) {
                                    scenario.mining.shares[0] += 40'000;
                                    scenario.mining.shares[1] -= 40'000;
                                }),
              "");
}

TEST(Fidelity, AgreesOnTheDifficulty) { expect_good("difficulty"); }

TEST(Fidelity, FindsADifficultyForATenthMoreHashRate) {
    EXPECT_NE(
        disagreement_with("difficulty", quick,
                          [](sim::Scenario& scenario) { add_a_tenth(scenario.mining.hash_rate); }),
        "");
}

TEST(Fidelity, AgreesOnTheRecoveryOfBothSchedules) { expect_good("recovery"); }

TEST(Fidelity, FindsATargetThatNeverGetsEasier) {
    EXPECT_NE(disagreement_with("recovery", quick,
                                [](sim::Scenario& scenario) {
                                    scenario.network.schedule = TargetSchedule::fixed;
                                }),
              "");
}

TEST(Fidelity, AgreesOnTheTimeUntilSelfishMiningPays) { expect_good("profit-lag"); }

TEST(Fidelity, AgreesOnTwoSelfishMiners) { expect_good("two-attackers"); }

TEST(Fidelity, FindsASelfishMinerWithoutARival) {
    EXPECT_NE(disagreement_with("two-attackers", quick,
                                [](sim::Scenario& scenario) { scenario.attack.further.clear(); }),
              "");
}

TEST(Fidelity, AgreesOnForks) { expect_good("forks"); }

TEST(Fidelity, FindsAThirdMoreStaleBlocks) {
    EXPECT_NE(disagreement_with("forks", quick,
                                [](sim::Scenario& scenario) {
                                    scenario.mining.hash_rate += scenario.mining.hash_rate / 3;
                                }),
              "");
}

TEST(Fidelity, AgreesOnTheTimeToConfirmation) { expect_good("confirmation"); }

TEST(Fidelity, FindsBlocksWithAFifthLessRoom) {
    EXPECT_NE(disagreement_with(
                  "confirmation", quick,
                  [](sim::Scenario& scenario) { scenario.network.block_bytes_max = 2'150; }),
              "");
}

void give_attacker_a_tenth_more(sim::Scenario& scenario) {
    scenario.attack.hash_share = *scenario.attack.hash_share * 11 / 10;
}

TEST(Fidelity, AgreesOnDoubleSpends) { expect_good("double-spend"); }

TEST(Fidelity, FindsADoubleSpenderWithATenthMoreHashRate) {
    EXPECT_NE(disagreement_with("double-spend", quick, give_attacker_a_tenth_more), "");
}

TEST(Fidelity, AgreesOnSelfishMining) { expect_good("selfish"); }

TEST(Fidelity, AgreesOnSpreadAndStaleBlocksBySize) {
    EXPECT_EQ(disagreement_with("block-size", 0.05), "");
}

// With one bandwidth for each region, and no pools, blocks spread much faster.
TEST(Fidelity, DetectsBandwidthsThatAreTooRegular) {
    EXPECT_NE(disagreement_with("block-size", 0.05,
                                [](sim::Scenario& scenario) {
                                    scenario.topology.regions = "internet_2015.toml";
                                }),
              "");
}

TEST(Fidelity, FindsASelfishMinerWithATenthMoreHashRate) {
    EXPECT_NE(disagreement_with("selfish", quick, give_attacker_a_tenth_more), "");
}

TEST(Fidelity, FindsAnotherTieRule) {
    EXPECT_NE(disagreement_with("selfish", quick,
                                [](sim::Scenario& scenario) { scenario.attack.gamma = 500'000; }),
              "");
}

TEST(Fidelity, AgreesOnOtherStrategies) { EXPECT_EQ(disagreement_with("strategies", 0.05), ""); }

TEST(Fidelity, DetectsAMinerThatGivesUpTooLate) {
    EXPECT_NE(disagreement_with("strategies", 0.2,
                                [](sim::Scenario& scenario) { scenario.attack.trail = 8; }),
              "");
}

TEST(Fidelity, AgreesOnTheBucketsOfAnEclipse) { EXPECT_EQ(disagreement_with("eclipse", 0.1), ""); }

TEST(Fidelity, DetectsAnAttackerInMoreNetworkGroups) {
    EXPECT_NE(disagreement_with("eclipse", 0.1,
                                [](sim::Scenario& scenario) { scenario.attack.groups *= 2; }),
              "");
}

}  // namespace
}  // namespace bezant::fidelity
