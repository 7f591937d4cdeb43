// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "core/base/hex.hpp"
#include "sim/mining/hash_rate.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/exercise/own_files.hpp"

namespace bezant::sim::test {
namespace {

using testing::HasSubstr;

const std::string three = "[neighbours]\nAnn = ['Ben']\nBen = ['Ann', 'Eve']\nEve = ['Ben']\n";

/// Returns the links by the names of their ends, with their latencies.
auto links_by_name(const Topology& network) {
    std::set<std::tuple<std::string, std::string, std::optional<Duration>>> links;
    for (std::size_t i = 0; const auto [low, high] : network.graph.edges()) {
        const auto [one, other] = std::minmax(network.labels[low], network.labels[high]);
        links.emplace(one, other, network.graph.traits(i++).latency);
    }
    return links;
}

TEST(Names, NeverRewireANamedNetwork) {
    for (std::uint64_t seed = 0; seed < bezant::test::seeds_to_try(100); ++seed) {
        Random random{seed};
        std::vector<std::string> names{"Ann", "Ben", "Chen", "Dara", "Eli", "Femi", "Gita"};
        std::string links = "source,target,latency_ms\n";
        const std::size_t linked = 2 + random.below(names.size() - 1);
        for (std::size_t i = 1; i < linked; ++i)
            links += fmt::format("{},{},{}\n", names[i], names[random.below(i)], 10 * i);
        random.shuffle(names);
        const Folder folder{{"links.csv", links},
                            {"class.txt", fmt::format("{}", fmt::join(names, "\n"))}};
        const Topology plain = load_own("topology.file = 'links.csv'", {}, folder)->topology;
        const Topology named =
            load_own("topology.file = 'links.csv'", {"names=class.txt"}, folder)->topology;
        EXPECT_EQ(links_by_name(named), links_by_name(plain)) << seed;
        std::erase_if(names, [&](const std::string& name) {
            return std::ranges::count(plain.labels, name) == 0;
        });
        EXPECT_EQ(named.labels, names) << seed;
    }
}

TEST(Names, MatchWhateverTheirCaseOrAreRefused) {
    EXPECT_TRUE(load_own("names = ['ann', 'eve', 'ben']\n" + three)->topology.graph.has_edge(0, 2));
    EXPECT_THAT(refusal_of(load_own("names = ['Ann', 'Eva', 'Ben']\n" + three)),
                HasSubstr("the network has 'Eve'"));
}

TEST(Names, StandForNumbersInEveryKeyThatTakesAParticipant) {
    const std::string keys = R"(
network.proof_of_work = "sampled"
mining = {{miners = [{1}, {2}], switchers = [{1}]}}
attack = {{kind = "selfish", attacker = {1}, victim = {2}, hash_share = 0.1}}
attacker = [{{participant = {2}}}]
fault = [{{kind = "disconnect", at = 1, participants = [{1}], neighbour = {2}}}]
action = [{{kind = "hand", at = 1, participant = {1}, payee = {2}, owner = {0}}}]
hash_rate = [{{at = 1, participants = [{2}], factor = 2}}]
round = [{{payments = [[{2}, {0}, 1]], miner = {1}}}]
balances = {{{2} = 5}}
)";
    const auto text_with = [&](auto... who) {
        const auto loaded =
            load_own(fmt::format(fmt::runtime(keys), who...) + three, {"mining.miners=3"});
        return loaded ? scenario_to_toml(loaded->scenario) : refusal_of(loaded);
    };
    EXPECT_EQ(text_with("'Ann'", "'Ben'", "'Eve'"), text_with(0, 1, 2));
    EXPECT_THAT(text_with(0, 1, 2), HasSubstr("attack.victim = 2"));
    const auto rates = hash_rates(load_own("mining.miners = ['Eve']\n" + three)->scenario);
    EXPECT_EQ(rates[2].per_million_seconds, sum_of(rates).per_million_seconds);
}

TEST(Names, ThatAreNumbersMeanTheNameInEveryKeyOfAnExercise) {
    const auto loaded = load_own(
        "round = [{miner = 1}]\naction = [{kind = 'mine', at = 1, participant = "
        "2}]\n[neighbours]\n1 = [2]\n2 = [1]");
    EXPECT_EQ(loaded->scenario.rounds[0].miner, 0U);
    EXPECT_EQ(loaded->scenario.actions[0].participant, 1U);
    EXPECT_THAT(warnings_of(*loaded), testing::IsEmpty());
}

TEST(Exercise, SaysWhatIsWrongWhereAndWhatToDo) {
    const std::vector<std::pair<std::string, std::string>> mistakes{
        {three + "[[round]]\npayments = [\n['Ann', 'Bem', 1]]",
         "own.toml:7: wrong value for 'round.payments'; there is no participant 'Bem'; did you "
         "mean 'Ben'?"},
        {three + "[[round]]\npayments = ['Ann', 'Ben', 1]", "[PAYER, PAYEE, AMOUNT]"},
        {three + "[[round]]\npayments = [['Ann', 'Ann', 1]]",
         "own.toml:6: round[0].payments[0]: the payer is the payee"},
        {three + "difficulty = 3",
         "own.toml:5: wrong value for 'neighbours'; move the line of difficulty above"},
        {three + "[[round]]\ndifficulty = 3",
         "did you mean 'difficulty'? In a file, it stands above"},
        {three + "[[rounds]]", "did you mean '[[round]]'?"},
        {three + "[[round]]\ntransactions = []", "did you mean 'round.payments'?"},
        {three + "[[round]]\npayments = [['Ann', 'Ben', 2,50]]",
         "a comma may have divided the amount"},
        {three + "[[round]]\nminer = Ann", "put each name in straight quotes"},
        {"[neighbours]\nAna = 'Ben, Chen, Zoe'\nBen = 'Dara'\nDara = 'Chen, Anna'",
         "write 'Ana' if you mean that"},
        {"[neighbours]\nA = 'B (5), C (7)'\nB = 'C'\nC = 'A'", "has no row"},
        {"[neighbours]\n0 = [1, 20]\n1 = [2, 35]\n2 = [0, 50]",
         "'20', a neighbour of '0', has no row"},
        {"mining.reward = 5", "did you mean 'network.subsidy'?"},
        {"network.difficulty = 5", "did you mean 'difficulty'"},
        {"rounds = 5", "did you mean 'workload.rounds'?"},
        {"balances = 5\n" + three, "network.allocation gives everybody the same"},
        {"topology.generator = 'ring'\n" + three, "[neighbours] gives the network already"}};
    for (const auto& [text, message] : mistakes)
        EXPECT_THAT(refusal_of(load_own(text)), HasSubstr(message));
}

TEST(Exercise, TakesTheSamePaymentsFromEveryFormOfATable) {
    const auto rounds_of = [](const Result<LoadedScenario>& loaded) {
        const std::string text =
            loaded ? scenario_to_toml(loaded->scenario) : "[[round]]" + refusal_of(loaded);
        return text.substr(text.find("[[round]]"));
    };
    const auto with_table = [&](const std::string& table) {
        return rounds_of(load_own("payments = 'p.csv'\n" + three, {}, {{"p.csv", table}}));
    };
    const std::string listed =
        rounds_of(load_own("round = [{payments = [['Ann', 'Ben', 2.5]]}, {payments = []}, "
                           "{payments = [['Eve', 'Ann', 1]]}]\n" +
                           three));
    for (const std::string table :
         {"round,payer,payee,amount\n1,Ann,Ben,2.5\n3,Eve,Ann,1\n",
          "\xef\xbb\xbfRound;From;To;Amount\r\n3;Eve;Ann;1\r\n1; Ann ;Ben;2,50\r\n;;;\r\n",
          "payer,payee,amount,round,fee\nAnn,Ben,2.50,1,0\nEve,Ann,1.00,3,\n"})
        EXPECT_EQ(with_table(table), listed) << table;
    EXPECT_THAT(with_table("round,payer,payee,amount\n1,Ann,Bob,2\n"),
                HasSubstr("p.csv:2: wrong payee"));
    EXPECT_THAT(with_table("payer,payee,amount\nAnn,Ben,2\n"),
                HasSubstr("p.csv:2: this payment has no round"));
}

TEST(Difficulty, GivesItsZerosAndAboutOneBlockARound) {
    for (std::size_t zeros = 1; zeros <= 4; ++zeros) {
        std::uint64_t blocks = 0;
        for (int seed = 1; seed <= 4; ++seed) {
            const LoadedScenario loaded =
                load_built_in("classroom",
                              {fmt::format("difficulty={}", zeros), fmt::format("seed={}", seed)})
                    .value();
            const Summary summary = World{loaded.scenario, loaded.topology.graph}.run().value();
            EXPECT_THAT(to_hex_reversed(summary.agreement.tip.view()),
                        testing::StartsWith(std::string(zeros, '0')));
            blocks += summary.blocks.main_chain;
        }
        EXPECT_LE(blocks, 4U * 8U) << zeros;
    }
}

TEST(Difficulty, GivesFewBlocksEvenIfAHashTakesLongerThanAJobLasts) {
    for (const Settings& easy :
         {Settings{"difficulty=1", "participants=60", "topology.generator=regular:4"},
          Settings{"network.hashes_per_block=4"}, Settings{"network.rules=local"}}) {
        const Trial trial = try_out(load_built_in("classroom", easy).value(), 1'000'000);
        EXPECT_FALSE(trial.failure) << easy.front();
        EXPECT_LE(trial.blocks.main_chain, 12U) << easy.front();
    }
}

TEST(Difficulty, LeavesTheUsersOwnHashRateAlone) {
    EXPECT_EQ(
        load_built_in("classroom", {"network.hashes_per_block=256"})->scenario.mining.hash_rate,
        64U);
    EXPECT_EQ(
        load_built_in("classroom", {"network.hashes_per_block=50000"})->scenario.mining.hash_rate,
        2'500U);
    const LoadedScenario fast =
        load_built_in("classroom", {"difficulty=2", "mining.hash_rate=2500"}).value();
    EXPECT_EQ(fast.scenario.mining.hash_rate, 2'500U);
    EXPECT_THAT(warnings_of(fast), testing::ElementsAre(HasSubstr("faster than it spreads")));
}

}  // namespace
}  // namespace bezant::sim::test
