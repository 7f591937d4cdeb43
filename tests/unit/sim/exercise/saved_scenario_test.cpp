// SPDX-License-Identifier: Apache-2.0
// A saved scenario gives the same run in an empty folder, without a new warning.
#include "sim/scenario/exercise/saved_scenario.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/attacks/make_attack.hpp"
#include "sim/attacks/support/tie_network.hpp"
#include "tests/seeds.hpp"
#include "tests/support/project_file.hpp"
#include "tests/unit/sim/exercise/own_files.hpp"

namespace bezant::sim::test {
namespace {

using testing::HasSubstr;

/// Returns the moments of a run's first steps, and its result if it has ended by then.
std::pair<std::vector<Duration>, std::string> beginning_of(const LoadedScenario& loaded) {
    const std::size_t steps = loaded.scenario.model == Model::relay ? 3 : 8'000;
    std::vector<Duration> moments;
    const Trial trial = try_out(loaded, [&](Duration at) {
        moments.push_back(at);
        return moments.size() < steps;
    });
    return {moments, trial.fingerprint()};
}

/// Returns the values of all keys that count, however they were written.
std::string values_of(const LoadedScenario& loaded, std::vector<std::string_view> idle) {
    Scenario scenario = loaded.scenario;
    scenario.keys_given.clear();
    scenario.topology = {};
    scenario.files.clear();
    idle.insert(idle.end(), {"names", "accept_deviations", "description"});
    return scenario_to_toml(scenario, ParticipantLookup{}, idle);
}

void expect_same_run(const LoadedScenario& loaded) {
    const std::string text = saved_scenario(loaded).value();
    SCOPED_TRACE(text.substr(0, 2'000));
    const auto again = load_own(text);
    ASSERT_TRUE(again) << refusal_of(again);
    const std::uint32_t count = loaded.scenario.participants;
    EXPECT_EQ(values_of(*again, loaded.inherited_idle), values_of(loaded, loaded.inherited_idle));
    EXPECT_EQ(labels_of(count, again->topology.labels), labels_of(count, loaded.topology.labels));
    EXPECT_TRUE(again->topology.graph == loaded.topology.graph ||
                does_attack_replace_network(loaded.scenario));
    EXPECT_TRUE(beginning_of(*again) == beginning_of(loaded));
    if (warnings_of(loaded).empty()) {
        EXPECT_THAT(warnings_of(*again), testing::IsEmpty());
    }
    EXPECT_EQ(saved_scenario(*again).value(), text) << "saving it again changes nothing";
}

std::vector<std::string> built_in_names() {
    std::vector<std::string> names;
    for (const BuiltInFile& file : built_in_files())
        if (file.name.ends_with(".toml") && file.text.contains("[workload]"))
            names.emplace_back(file.name.substr(0, file.name.size() - 5));
    return names;
}

TEST(SavedScenario, OfEveryBuiltInScenarioAndAttackIsTheSameRun) {
    std::vector<std::string> names = built_in_names();
    for (const AttackHelp& attack : attack_help())
        if (std::ranges::count(names, attack.name) == 0) names.emplace_back(attack.name);
    for (const std::string& name : names) {
        SCOPED_TRACE(name);
        expect_same_run(
            load_built_in(name, name == "ten-thousand" ? Settings{"participants=100"} : Settings{})
                .value());
    }
}

const Folder files{
    {"class.txt", "Zoë\nO'Neil\nAnn Lee\n\"Q\"\n"},
    {"from-one.txt", "1: 2 3\n2: 1\n3: 1 4\n4: 3\n"},
    {"net/links.csv", "source,target,latency_ms\r\na,b,200\r\nb,c,30\r\nc,d,7\r\nd,e,5\r\n"},
    {"regions.toml", std::string{*built_in_file("internet_2015.toml")}},
    {"pay.csv", "round,payer,payee,amount\n2,0,1,2.50\n"}};

TEST(SavedScenario, OfDrawnChangesIsTheSameRun) {
    const std::vector<Settings> changes{
        {"seed=7"},
        {"participants=5", "topology.generator=ring"},
        {"participants=30", "topology.generator=regular:3"},
        {"topology.generator=geographic", "participants=30"},
        {"topology.generator=geographic", "participants=30", "topology.regions=regions.toml"},
        {"topology.file=from-one.txt"},
        {"topology.file=net/links.csv"},
        {"names=class.txt", "topology.generator=line"},
        {"difficulty=2"},
        {"network.hashes_per_block=300"},
        {"mining.hash_rate=900"},
        {"mining.miners=[1, 2]"},
        {"network.block_interval_seconds=20"},
        {"network.signers=3"},
        {"network.signers=1", "network.currency=true"},
        {"workload.payments_per_round=30"},
        {"workload.payments_per_round=0"},
        {"workload.rounds=2"},
        {"balances.1=70"},
        {"payments=pay.csv"},
        {"round=[{miner=2}, {payments=[[1, 0, 3, 0.01]]}]"},
        {"link.latency=5ms"},
        {"attack.kind=majority"},
        {"attack.kind=tamper", "payments=pay.csv"},
        {"names=['name', 'seed', 'names']", "topology.generator=ring", "balances.name=3"},
        {"attack.kind=selfish", "attack.gamma=0.5"},
        {"attack.kind=race", "attack.connections=1"},
        {"fault=[{kind='crash', at=3, participants=[1]}]"},
        {"action=[{kind='pay', at=2, payee=1}]"},
        {"workload.kind=stream", "workload.blocks=4"}};
    const std::vector<std::string> names{"classroom", "classroom", "classroom", "signed",
                                         "majority",  "selfish",   "compact"};
    std::uint64_t compared = 0;
    const std::uint64_t seeds = bezant::test::seeds_to_try(200);
    for (std::uint64_t seed = 0; seed < seeds; ++seed) {
        Random random{seed};
        ScenarioChoice choice;
        choice.scenario = random.pick(names);
        for (int left = 3; left > 0; --left)
            choice.settings = choice.settings + random.pick(changes);
        SCOPED_TRACE(fmt::format("seed {}: {} {}", seed, choice.scenario, choice.settings));
        const auto loaded = load_in(files, choice);
        if (loaded) expect_same_run(*loaded);
        compared += loaded ? 1U : 0U;
    }
    EXPECT_GT(3 * compared, seeds);
}

TEST(SavedScenario, OfAnExerciseHasNamesAndAdjacencyLists) {
    const LoadedScenario loaded = load_own(project_file("docs/exercise.toml")).value();
    expect_same_run(loaded);
    const std::string text = saved_scenario(loaded).value();
    EXPECT_THAT(text, HasSubstr("[neighbours]\nAna = [\"Ben\", \"Chen\", \"Dara\"]\n"));
    EXPECT_THAT(text, HasSubstr("payments = [[\"Eli\", \"Gita\", \"20.00\"]]\nminer = \"Ana\"\n"));
}

TEST(SavedScenario, StillGivesABlockARoundAfterItsDifficultyIsEdited) {
    const std::string text = saved_scenario(load_built_in("classroom", {}).value()).value();
    EXPECT_LE(try_out(load_own("difficulty = 2\n" + text).value(), UINT64_MAX).blocks.main_chain,
              10U);
}

TEST(SavedScenario, IsRefusedIfItsNetworkIsTooLargeForOneFile) {
    std::string links = "source target latency_ms\n0 1 5\n";
    links += "# " + std::string(3'000'000, 'x') + "\n";
    const auto saved =
        saved_scenario(load_own("topology.file = 'big'", {}, {{"big", links}}).value());
    ASSERT_FALSE(saved);
    EXPECT_THAT(saved.error().what, HasSubstr("big is larger than"));
}

}  // namespace
}  // namespace bezant::sim::test
