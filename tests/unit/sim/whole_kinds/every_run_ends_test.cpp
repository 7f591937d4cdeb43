// SPDX-License-Identifier: Apache-2.0
// Every attack ends with every fault, in rounds and in a stream, soon after its stated length. It
// ends in agreement, or says why not.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/attacks/make_attack.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/whole_kinds/trials.hpp"

namespace bezant::sim::test {
namespace {

constexpr std::uint64_t events_of_an_endless_run = 3'000'000;

std::string fault_at(std::string_view at, std::string_view kind, std::string_view rest) {
    return fmt::format(R"({{kind = "{}", at = "{}", {}}})", kind, at, rest);
}

std::string faults_of(const std::vector<std::string>& faults) {
    return fmt::format("fault=[{}]", fmt::join(faults, ", "));
}

/// Participant 0 attacks, and 3 is its victim.
std::vector<Settings> all_troubles() {
    std::vector<Settings> all{
        {},
        {"chaos.until=3min", "chaos.mean_gap=10s", "chaos.clock_skew=true"},
        {"churn.until=3min", "churn.online_mean=30s", "churn.offline_mean=20s"},
        {R"(hash_rate=[{at = "15 s", factor = 0}])"},
        {R"(hash_rate=[{at = "15 s", participants = [1, 2, 3, 4, 5], factor = 0}])"},
        {"link.jitter=20s"},
        {"link.latency=1h"}};
    for (const std::string_view who :
         {"participants = [0]", "participants = [3]", "participants = [1, 4]"}) {
        all.push_back({faults_of({fault_at("1 s", "leave", who)})});
        all.push_back({faults_of({fault_at("25 s", "crash", who)})});
        all.push_back(
            {faults_of({fault_at("5 s", "crash", who), fault_at("70 s", "restart", who)})});
        all.push_back({faults_of({fault_at("15 s", "partition", who)})});
        all.push_back(
            {faults_of({fault_at("5 s", "partition", who), fault_at("70 s", "heal", who)})});
        all.push_back(
            {faults_of({fault_at("5 s", "clock_skew", std::string{who} + R"(, skew = "1 d")")})});
    }
    const std::string_view link = "participants = [0], neighbour = 3";
    all.push_back({faults_of({fault_at("5 s", "disconnect", link)})});
    all.push_back(
        {faults_of({fault_at("5 s", "disconnect", link), fault_at("70 s", "reconnect", link)})});
    return all;
}

void expect_an_end(const Settings& settings, bool is_eclipse) {
    SCOPED_TRACE(fmt::format("{}", fmt::join(settings, " ")));
    const auto loaded = load_built_in(is_eclipse ? "eclipse" : "stormy", settings);
    ASSERT_TRUE(loaded) << to_text(loaded.error());
    const Trial trial = try_out(*loaded, events_of_an_endless_run);
    EXPECT_FALSE(trial.is_given_up());
    // The longest wait is that for 5,000 blocks of an attacker that is the last miner.
    EXPECT_LT(trial.elapsed, seconds(std::int64_t{86'400} * 7));
    EXPECT_TRUE(trial.is_sound);
    if (trial.failure) {
        EXPECT_THAT(trial.failure->check, testing::AnyOf("no_convergence", "separation"))
            << trial.failure->detail;
    }
}

TEST(EveryRun, EndsWithEveryAttackAndEveryFault) {
    const Settings world{"participants=6",
                         "topology.generator=complete",
                         "chaos.until=0",
                         "link.loss=0",
                         "attack.attacker=0",
                         "attack.victim=3",
                         "workload.rounds=2",
                         "workload.duration=1min",
                         "workload.payments_per_1000_seconds=50"};
    std::vector<std::string_view> attacks{"none"};
    for (const AttackHelp& help : attack_help()) attacks.push_back(help.name);
    Random random{1};
    for (const std::string_view attack : attacks) {
        for (const Settings& trouble : all_troubles()) {
            if (!random.chance(bezant::test::seeds_to_try(100),
                               std::max<std::uint64_t>(100, bezant::test::seeds_to_try(100))))
                continue;
            const bool is_signed = attack == "double-sign" || attack == "censor";
            if (is_signed && !trouble.empty() && trouble.front().starts_with("hash_rate"))
                continue;  // signers refuse that
            // A strategy turns rounds into a thousand blocks.
            const bool has_rounds = random.chance(1, 2) && !attack.contains("selfish") &&
                                    !attack.contains("stubborn") && attack != "time-warp";
            expect_an_end(
                world + trouble +
                    Settings{fmt::format("attack.kind={}", attack),
                             fmt::format("seed={}", random.below(1'000)),
                             has_rounds ? "workload.kind=rounds" : "workload.kind=stream"},
                attack == "eclipse");
        }
    }
}

TEST(EveryRun, EndsInAgreementWhereBlocksComeFasterThanTheySpread) {
    for (const char* kind : {"workload.kind=rounds", "workload.kind=stream", "model=relay"}) {
        const auto loaded =
            load_built_in("stormy", {"participants=12", "chaos.until=0", "workload.duration=20s",
                                     "workload.rounds=2", "network.hashes_per_block=300",
                                     "mining.hash_rate=1000", "link.latency=3s", kind});
        const Trial trial = try_out(loaded.value(), events_of_an_endless_run);
        ASSERT_FALSE(trial.failure) << kind << ": " << trial.failure->detail;
        EXPECT_TRUE(trial.is_sound);
        EXPECT_GT(trial.blocks.stale, trial.blocks.main_chain) << kind;
        EXPECT_LT(trial.elapsed, seconds(600)) << kind;
    }
}

TEST(EveryRun, AgreesAfterARepairThatComesHoursAfterItsEnd) {
    const std::string late = faults_of({fault_at("1 h", "partition", "participants = [0, 1, 2]"),
                                        fault_at("8 h", "heal", "participants = []")});
    for (const char* kind : {"workload.kind=rounds", "workload.kind=stream"}) {
        const auto loaded = load_built_in(
            "classroom", {"network.proof_of_work=sampled", "workload.blocks=3", kind, late});
        EXPECT_FALSE(try_out(loaded.value(), events_of_an_endless_run).failure) << kind;
    }
}

TEST(EveryRun, SaysThatNobodyIsLeftToMine) {
    const auto loaded =
        load_built_in("hundred", {"participants=10", "mining.miners=1",
                                  faults_of({fault_at("30 s", "crash", "participants = [0]")})});
    const Trial trial = try_out(loaded.value(), events_of_an_endless_run);
    ASSERT_TRUE(trial.failure);
    EXPECT_THAT(trial.failure->detail, testing::HasSubstr("nobody is left to mine"));
    EXPECT_LT(trial.elapsed, seconds(60));
}

}  // namespace
}  // namespace bezant::sim::test
