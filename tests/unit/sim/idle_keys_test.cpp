// SPDX-License-Identifier: Apache-2.0
// whole_kinds/every_key_test.cpp tries each key in each scenario.
#include "sim/scenario/idle_keys.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "sim/attacks/make_attack.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/topology_spec.hpp"

namespace bezant::sim {
namespace {

const std::string rounds = "participants = 6\ntopology.generator = 'ring'\n";

Topology topology_of(const Scenario& scenario) {
    Random random{1};
    return *topology_from_spec(scenario.topology.generator, scenario.participants, random, nullptr);
}

TEST(IdleKeys, AreOnlyThoseThatWereGiven) {
    const auto scenario = scenario_from_toml(rounds + "relay.block_bytes = 5\n", "x.toml");
    const auto idle = idle_keys(*scenario, topology_of(*scenario));
    ASSERT_EQ(idle.size(), 1U);
    EXPECT_EQ(idle[0].key, "relay.block_bytes");
    EXPECT_EQ(idle[0].reason, "it counts only with model = \"relay\"");
}

TEST(IdleKeys, AreMoreWithRealNodes) {
    const auto scenario = scenario_from_toml(rounds + "link.jitter = 5\n", "x.toml");
    EXPECT_TRUE(idle_keys(*scenario, topology_of(*scenario)).empty());
    EXPECT_EQ(idle_keys(*scenario, topology_of(*scenario), Runner::real_nodes).size(), 1U);
}

TEST(IdleKeys, AreNotThoseThatTheAttackUses) {
    const auto scenario = scenario_from_toml(
        rounds + "[attack]\nkind = 'empty-blocks'\nattacker = 1\nhash_share = 0.3\nvictim = 2\n",
        "x.toml");
    const auto idle = idle_keys(*scenario, topology_of(*scenario));
    ASSERT_EQ(idle.size(), 1U);
    EXPECT_EQ(idle[0].key, "attack.victim");
}

TEST(AttackTable, HasNoMisspeltKey) {
    const auto known = scenario_keys();
    for (const AttackHelp& attack : attack_help()) {
        for (const std::string_view key : attack.keys) {
            if (key.empty()) continue;
            EXPECT_EQ(std::ranges::count(known, key, &ScenarioKey::path), 1)
                << attack.name << ": " << key;
        }
    }
}

}  // namespace
}  // namespace bezant::sim
