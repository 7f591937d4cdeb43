// SPDX-License-Identifier: Apache-2.0
// Simulations have the rule and the protocol of real small networks.
#include <gtest/gtest.h>

#include "tests/unit/sim/attacks/attack_run.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::sim::test {
namespace {

Scenario small_network(std::uint64_t seed, std::int64_t minutes) {
    Scenario scenario = sampled(seed, 2);
    scenario.network.schedule = TargetSchedule::realtime;
    scenario.network.block_interval_seconds = 60;
    scenario.workload.kind = WorkloadKind::stream;
    scenario.workload.duration = seconds(60 * minutes);
    return scenario;
}

TEST(SimulatedSmallNetwork, SampledMinersTakeTheEasingOfAnOverdueBlock) {
    Scenario scenario = small_network(1, 100);
    scenario.hash_rate_changes = {{.at = {}, .factor = one_million / 1'000}};
    World world{scenario, Graph{2, {{0, 1}}}};
    ASSERT_TRUE(world.run());
    // Each takes 14 intervals and about 10 doublings.
    EXPECT_NEAR(world.archive().blocks()[world.common_tip()].height.value, 4, 1);
}

TEST(SimulatedSmallNetwork, ASecretMinerPaysTheDifficultyOfItsOwnBranch) {
    Scenario scenario = attacked(small_network(1, 600), AttackKind::majority, 1);
    scenario.attack.hash_share = 900'000;
    scenario.attack.confirmations = 100;
    World world{scenario, Graph{2, {{0, 1}}}};
    ASSERT_TRUE(world.run());
    const double hashes = static_cast<double>(scenario.mining.hash_rate) *
                          static_cast<double>(world.elapsed().microseconds) / 1e6;
    EXPECT_NEAR(world.archive().blocks()[world.common_tip()].work.to_double() / hashes, 0.9, 0.15);
}

TEST(SimulatedSmallNetwork, APaymentThatAPeerRefusedWhileItWasBehindIsAnnouncedAgain) {
    Scenario scenario = sampled(1, 2);
    scenario.network.allocation = Amount{1'000'000};
    scenario.network.coinbase_maturity = 100;
    scenario.link.latency_min = scenario.link.latency_max = milliseconds(100);
    scenario.workload.kind = WorkloadKind::stream;
    scenario.workload.duration = seconds(4'500);
    for (const auto& [kind, at] : {std::pair{FaultKind::leave, 300}, {FaultKind::restart, 3'400}})
        scenario.faults.push_back(
            {.kind = kind, .at = seconds(at), .participants = {0}, .neighbour = {}, .skew = {}});
    scenario.hash_rate_changes = {{.at = seconds(3'200), .participants = {1}, .factor = 0}};
    Action& pay = scenario.actions.emplace_back();
    pay.at = seconds(3'300);
    pay.participant = 1;
    pay.payee = 0;
    pay.amount = bezants(5);
    EXPECT_EQ((World{scenario, Graph{2, {{0, 1}}}}.run().value().transactions.confirmed), 1U);
}

}  // namespace
}  // namespace bezant::sim::test
