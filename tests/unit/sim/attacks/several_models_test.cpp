// SPDX-License-Identifier: Apache-2.0
// Mining strategies in both models, alone and with rivals.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/sim/whole_kinds/trials.hpp"

namespace bezant::sim::test {
namespace {

double figure_in(const Trial& trial, std::string_view name) {
    return std::ranges::find(trial.attack.value().figures, name, &AttackOutcome::Figure::name)
        ->value;
}

Trial mine_selfishly(const Settings& settings) {
    const Settings base{"participants=6", "attack.attacker=0",
                        "workload.payments_per_1000_seconds=0", "checkers=false",
                        "virtual_time_max=3650d"};
    return try_out(load_built_in("selfish", base + settings).value(), UINT64_MAX);
}

TEST(RelayedStrategies, EarnWhatTheTheorySays) {
    for (const char* kind : {"selfish", "lead-stubborn", "equal-fork-stubborn", "stubborn",
                             "trail-stubborn", "optimal-selfish"}) {
        for (const char* gamma : {"attack.gamma=0", "attack.gamma=0.5", "attack.gamma=1"}) {
            const Trial trial =
                mine_selfishly({"model=relay", "link.latency=1ms", "workload.blocks=40000", gamma,
                                fmt::format("attack.kind={}", kind)});
            const auto revenue = std::ranges::find(trial.attack.value().figures, "revenue_share",
                                                   &AttackOutcome::Figure::name);
            EXPECT_NEAR(revenue->value, revenue->theory.value(), 0.02) << kind << " " << gamma;
            EXPECT_EQ(trial.chain.share_of(trial.chain.revenues[0]), revenue->value);
        }
    }
}

// The latencies decide the ties here, and take a tenth of the time between blocks.
TEST(RelayedStrategies, EarnWhatWholeParticipantsEarnOnTheSameNetwork) {
    for (const char* rivals :
         {"attacker=[]", R"(attacker=[{participant = 3, kind = "stubborn", hash_share = 0.15}])"}) {
        const Settings world{"attack.gamma=none",
                             "topology.generator=ring",
                             "link.latency_min=1s",
                             "link.latency_max=4s",
                             "network.block_interval_seconds=60",
                             "attack.connections=0.8",
                             "attack.hash_share=0.25",
                             rivals};
        const Trial whole = mine_selfishly(world + Settings{"workload.blocks=8000"});
        const Trial relayed =
            mine_selfishly(world + Settings{"model=relay", "workload.blocks=40000"});
        for (const char* name : {"revenue_share", "honest_share", "tie_share"})
            EXPECT_NEAR(figure_in(whole, name), figure_in(relayed, name), 0.025)
                << name << " " << rivals;
        EXPECT_NEAR(whole.chain.share_of(whole.chain.revenues[3]),
                    relayed.chain.share_of(relayed.chain.revenues[3]), 0.025);
        EXPECT_NEAR(whole.blocks.stale_share(), relayed.blocks.stale_share(), 0.015);
    }
}

TEST(HonestEarnings, AreThoseOfAnHonestRunWhereLinksAreSlow) {
    for (const char* model : {"model=ledger", "model=relay"}) {
        const Settings world{model,
                             "attack.gamma=none",
                             "topology.generator=ring",
                             "link.latency=2s",
                             "network.block_interval_seconds=15",
                             "workload.blocks=6000",
                             "attack.hash_share=0.4"};
        const Trial honest =
            mine_selfishly(world + Settings{"attack.kind=none",
                                            "mining.shares=[0.4, 0.12, 0.12, 0.12, 0.12, 0.12]"});
        const double earned = honest.chain.share_of(honest.chain.revenues[0]);
        EXPECT_GT(earned, 0.45);
        const Trial attacked = mine_selfishly(world);
        EXPECT_NEAR(figure_in(attacked, "honest_share"), earned, 0.025) << model;
        EXPECT_EQ(attacked.attack->succeeded,
                  figure_in(attacked, "revenue_share") > figure_in(attacked, "honest_share"));
    }
}

TEST(AttackersShare, IsExactAmongManySmallMiners) {
    const Trial trial =
        mine_selfishly({"model=relay", "participants=30000", "topology.generator=tree:8",
                        "workload.blocks=1", "link.latency=1ms", "attack.gamma=none"});
    EXPECT_EQ(trial.chain.revenues[0].hash_share, 0.35);
}

TEST(AttackersShare, DoesNotReplaceThatOfAListInSilence) {
    const auto loaded =
        load_built_in("hundred", {"attack.kind=selfish", "mining.shares=[0.1, 0.9]"});
    EXPECT_THAT(warnings_of(loaded.value()),
                testing::ElementsAre(testing::HasSubstr("attack.hash_share or its default")));
}

TEST(SeveralAttackers, AreRefusedWhereTheyCannotRun) {
    const auto error_with = [](const Settings& settings) {
        return to_text(load_built_in("selfish", settings).error());
    };
    const std::string rival = "attacker=[{participant = 3}]";
    EXPECT_THAT(error_with({rival}), testing::HasSubstr("one attacker only"));
    EXPECT_THAT(error_with({rival, "attack.kind=forge"}),
                testing::HasSubstr("only mining strategies"));
    EXPECT_THAT(error_with({"model=relay", "attacker=[{participant = 9}]"}),
                testing::HasSubstr("an attacker already"));
    EXPECT_THAT(error_with({"model=relay", "attacker=[{participant = 1}, {participant = 2}]"}),
                testing::HasSubstr("no hash rate"));
    EXPECT_THAT(error_with({"model=relay", rival}), testing::HasSubstr("secret for ever"));
    EXPECT_THAT(error_with({"attack.gamma=none", "mining.miners=1", "attack.attacker=0"}),
                testing::HasSubstr("no honest participant"));
}

}  // namespace
}  // namespace bezant::sim::test
