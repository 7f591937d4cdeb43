// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "tests/unit/sim/whole_kinds/trials.hpp"

namespace bezant::sim::test {
namespace {

Trial mine_for_days(const Settings& settings) {
    const Settings base{"participants=4",
                        "topology.generator=complete",
                        "workload.payments_per_1000_seconds=0",
                        "participant.ping_interval=0",
                        "network.hashes_per_block=none",
                        "network.block_interval_seconds=600",
                        "workload.blocks=0",
                        "workload.duration=20d"};
    return try_out(load_built_in("hundred", base + settings).value(), UINT64_MAX);
}

TEST(HashRates, FollowTheirTables) {
    const Trial trial = mine_for_days(
        {R"(hash_rate=[{at = "5 d", factor = 0}, {at = "10 d", participants = [1], factor = 8}])"});
    // A quarter of 720 blocks for each, then two blocks in ten minutes for one.
    EXPECT_NEAR(static_cast<double>(trial.chain.revenues[0].blocks), 180, 50);
    EXPECT_NEAR(static_cast<double>(trial.chain.revenues[1].blocks), 180 + 2'880, 200);
}

TEST(AChainThatStops, DoesNotLookHealthy) {
    const Trial trial = mine_for_days({R"(hash_rate=[{at = "2 d", factor = 0}])"});
    EXPECT_NEAR(trial.chain.block_interval_seconds(), 6'000, 1'200);
}

TEST(AnAttacker, IsJudgedByTheHashRateThatItReallyHad) {
    const Trial trial = mine_for_days({"attack.kind=selfish", "attack.hash_share=0.1",
                                       R"(hash_rate=[{at = 1, participants = [0], factor = 3}])"});
    for (const AttackOutcome::Figure& figure : trial.attack.value().figures) {
        if (figure.name == "hash_share" || figure.name == "honest_share") {
            EXPECT_NEAR(figure.value, 0.25, 0.03);
        }
        EXPECT_FALSE(figure.theory) << figure.name;
    }
    EXPECT_FALSE(trial.attack->succeeded);
}

TEST(Asert, GetsEasierThanTheFirstBlock) {
    const Trial trial = mine_for_days({"network.schedule=asert", "network.half_life_seconds=21600",
                                       R"(hash_rate=[{at = 0, factor = 0.25}])"});
    // Two doublings put the chain two half-lives behind.
    EXPECT_NEAR(static_cast<double>(trial.blocks.main_chain), 2'880 - 72, 20);
}

// With the switcher, blocks come at twice the pace for which the first target is made.
TEST(Switchers, MineOnlyWhileTheDifficultyIsLow) {
    const Settings world{"network.schedule=asert", "network.half_life_seconds=43200",
                         "mining.shares=[0.5, 0.5]", "network.hashes_per_block=30000000"};
    const Trial steady = mine_for_days(world);
    const Trial switching =
        mine_for_days(world + Settings{"mining.switchers=[1]", "mining.switch_off_above=1.3",
                                       "mining.switch_on_below=1.2"});
    EXPECT_NEAR(steady.chain.share_of(steady.chain.revenues[1]), 0.5, 0.04);
    // At a mean difficulty of 1.25, the steady miner alone finds four of five blocks.
    EXPECT_NEAR(switching.chain.share_of(switching.chain.revenues[1]), 0.2, 0.05);
}

TEST(ASetting, ReplacesTheTablesOfTheFile) {
    auto scenario = scenario_from_toml(
                        "[[fault]]\nkind = 'heal'\nat = 1\n[[hash_rate]]\nat = 1\nfactor = "
                        "2\n[[attacker]]\nparticipant = 0\n",
                        "x.toml")
                        .value();
    const Scenario again = scenario_from_toml(scenario_to_toml(scenario), "y.toml").value();
    EXPECT_EQ(again.hash_rate_changes.at(0).factor, 2 * one_million);
    EXPECT_EQ(again.attack.further.size(), 1U);
    for (const char* name : {"fault", "hash_rate", "attacker"})
        ASSERT_TRUE(set_scenario_key(scenario, name, "[]"));
    EXPECT_EQ(scenario_to_toml(scenario), "");
}

}  // namespace
}  // namespace bezant::sim::test
