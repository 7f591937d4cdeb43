// SPDX-License-Identifier: Apache-2.0
// Every number, at both ends of what its key allows, gives a sound run or is refused.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <regex>

#include "sim/links/network_parameters.hpp"
#include "sim/mining/mining.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/whole_kinds/trials.hpp"

namespace bezant::sim::test {
namespace {

constexpr std::uint64_t events_of_a_large_job = 30'000;

/// Returns the least and the greatest value of a key, as its error message names them.
std::vector<std::string> ends_of(const ScenarioKey& key) {
    Scenario scenario;
    const auto refused = set_scenario_key(scenario, key.path, "-1");
    if (refused) return {};
    static const std::regex range{R"re(from ("[^"]+"|\d+) to ("[^"]+"|\d+))re"};
    std::smatch found;
    if (!std::regex_search(refused.error().advice, found, range) || key.type.contains("law"))
        return {};
    if (key.type == "list of shares") return {"[0]", "[1]"};
    return {found[1], found[2]};
}

/// Checks that blocks were found about as fast as the target and the hash rate say.
void expect_right_pace(const Scenario& scenario, const Trial& trial) {
    const bool is_even = schedule_of(scenario) == TargetSchedule::fixed &&
                         scenario.workload.kind == WorkloadKind::stream &&
                         scenario.chaos.until == Duration{} &&
                         scenario.attack.kind == AttackKind::none &&
                         !scenario.relay.block_interval_last && trial.blocks.stale == 0;
    if (!is_even || trial.blocks.mined < 10) return;
    const double hashes =
        work_of_target(*target_from_compact(parameters_of(scenario, {}).first_target()))
            .to_double();
    const double expected_s = hashes / static_cast<double>(scenario.mining.hash_rate);
    EXPECT_GT(trial.chain.block_interval_seconds(), expected_s / 4);
    EXPECT_LT(trial.chain.block_interval_seconds(), expected_s * 4);
}

void expect_sound(const std::string& name, const Settings& settings) {
    SCOPED_TRACE(name + " " + settings.back());
    const auto loaded = load_built_in(name, settings);
    if (!loaded) {
        EXPECT_NE(loaded.error().advice + loaded.error().what, "");
        return;
    }
    const Trial trial = try_out(*loaded, events_of_a_large_job);
    if (trial.failure) {
        EXPECT_THAT(trial.failure->check,
                    testing::AnyOf("completion", "no_convergence", "separation"))
            << trial.failure->detail;
        return;
    }
    EXPECT_TRUE(trial.is_sound);
    EXPECT_EQ(trial.blocks.mined,
              trial.blocks.main_chain + trial.blocks.stale + trial.blocks.invalid);
    double hash_shares = 0;
    for (const Revenue& revenue : trial.chain.revenues) hash_shares += revenue.hash_share;
    EXPECT_NEAR(hash_shares, 1, 1e-9);
    for (const auto& figure : trial.attack.value_or(AttackOutcome{}).figures)
        EXPECT_TRUE(std::isfinite(figure.value + figure.theory.value_or(0))) << figure.name;
    expect_right_pace(loaded->scenario, trial);
}

TEST(EveryNumber, AtBothEndsGivesASoundRunOrIsRefused) {
    const Settings small{"participants=10", "workload.blocks=12"};
    const std::vector<std::pair<std::string, Settings>> worlds{
        {"classroom", {"network.proof_of_work=sampled", "workload.rounds=2"}},
        {"hundred",
         small + Settings{"topology.generator=ring", "workload.payments_max=10", "link.loss=0.1"}},
        {"hundred", small + Settings{"workload.payments_max=10", "network.schedule=asert",
                                     "mining.switchers=[1]"}},
        {"hundred", small + Settings{"workload.payments_max=10", "network.schedule=retarget",
                                     "network.retarget_blocks=4"}},
        {"stormy",
         small + Settings{"workload.payments_max=10", "chaos.until=1min", "churn.until=1min"}},
        {"discovery", small + Settings{"workload.payments_max=10"}},
        {"selfish", small},
        {"majority", {}},
        {"internet", small + Settings{"participants=30"}},
        {"internet", small + Settings{"participants=30", "topology.generator=ring", "link.loss=0.1",
                                      "attack.kind=selfish"}}};
    Random random{1};
    for (const ScenarioKey& key : scenario_keys()) {
        for (const std::string& end : ends_of(key)) {
            // These are tasks for hours, before the first event.
            if (key.path == "participants" && end != "2") continue;
            for (const auto& [name, settings] : worlds) {
                if (random.below(100) < bezant::test::seeds_to_try(100))
                    expect_sound(name, settings + Settings{fmt::format("{}={}", key.path, end)});
            }
        }
    }
}

TEST(EveryNumber, OfBitcoinTodayIsRightOrRefused) {
    const Settings bitcoin{"participants=10",
                           "workload.blocks=400",
                           "workload.payments_per_1000_seconds=0",
                           "participant.ping_interval=0",
                           "network.block_interval_seconds=600",
                           "network.subsidy=3.125",
                           "network.halving_blocks=210000"};
    for (const char* model : {"model=ledger", "model=relay"}) {
        const auto too_fast =
            load_built_in("hundred", bitcoin + Settings{model, "mining.hash_rate=1e21"});
        ASSERT_FALSE(too_fast);
        EXPECT_THAT(too_fast.error().advice, testing::HasSubstr("18000000000000"));
        for (const char* rate : {"mining.hash_rate=1", "mining.hash_rate=18000000000000"}) {
            const Trial trial = try_out(
                load_built_in("hundred", bitcoin + Settings{model, rate, "mining.law=zipf:1"})
                    .value(),
                UINT64_MAX);
            EXPECT_NEAR(trial.chain.block_interval_seconds(), 600, 120) << model << rate;
            EXPECT_EQ(trial.chain.rewards.value, trial.blocks.main_chain * 312'500'000);
        }
    }
}

TEST(EveryNumber, OfHoursInARelayedBlockIsMeasuredWhole) {
    const auto loaded =
        load_built_in("hundred", {"model=relay", "participants=4", "topology.generator=line",
                                  "mining.miners=1", "link.latency=20min", "workload.blocks=1"});
    const auto summary = RelayWorld{loaded->scenario, loaded->topology}.run();
    EXPECT_EQ(summary->propagation_mean, seconds(7'200))
        << "three messages for each of one, two and three links";
    EXPECT_EQ(summary->nine_tenths, seconds(10'800));
}

}  // namespace
}  // namespace bezant::sim::test
