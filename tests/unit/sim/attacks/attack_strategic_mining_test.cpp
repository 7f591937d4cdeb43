// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/strategies/strategic_mining.hpp"

#include <algorithm>
#include <cmath>

#include "sim/attacks/support/attacker_links.hpp"
#include "sim/attacks/support/tie_network.hpp"
#include "sim/topology/connectivity.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/attacks/attack_run.hpp"

namespace bezant::sim {
namespace {

using test::AttackRun;

/// A world as in the theory: messages take almost no time compared with a block.
Scenario race(AttackKind kind, std::uint32_t blocks, PartsPerMillion share, PartsPerMillion gamma) {
    Scenario scenario = test::attacked(test::sampled(1, 12), kind, 3);
    scenario.attack.hash_share = share;
    scenario.attack.gamma = gamma;
    scenario.network.hashes_per_block = 10'000'000;
    scenario.virtual_time_max = seconds(1'000'000'000);
    scenario.workload.kind = WorkloadKind::stream;
    scenario.workload.blocks = blocks;
    scenario.participant.ping_interval = {};
    scenario.checkers = false;
    return scenario;
}

Graph line_of(std::uint32_t participants) {
    std::vector<Edge> edges;
    for (std::uint32_t who = 1; who < participants; ++who) edges.push_back({who - 1, who});
    return Graph{participants, std::move(edges)};
}

/// Returns the share of the main chain that the attacker's key has mined, from the archive alone.
double counted_share(const AttackRun& run) {
    const Archive& archive = run.archive();
    const World& world = run.world();
    std::uint64_t own = 0;
    const Height top = archive.blocks()[world.common_tip()].height;
    for (Height at{1}; at <= top; at = next(at)) {
        const BlockIndex block = archive.blocks().ancestor(world.common_tip(), at);
        const Transaction& coinbase =
            archive.transactions()[archive.body(block).front()].transaction;
        const auto owner = world.owner_of(public_key_hash(coinbase.inputs.front().public_key));
        own += owner == world.scenario().attack.attacker ? 1U : 0U;
    }
    return static_cast<double>(own) / top.value;
}

/// An upper bound of five standard deviations. The races between two shared tips are independent,
/// and on average a block of the main chain takes part in less than one race that is longer than
/// three blocks. A false alarm has a chance below 1e-5.
double tolerance(std::uint32_t blocks) { return 5 * std::sqrt(0.25 * 3 / blocks); }

TEST(StrategicMining, EarnsWhatTheorySays) {
    const auto blocks = static_cast<std::uint32_t>(bezant::test::seeds_to_try(2'000));
    struct Case {
        AttackKind kind;
        PartsPerMillion share;
        PartsPerMillion gamma;
    };
    for (const auto& [kind, share, gamma] :
         {Case{AttackKind::selfish, 350'000, 0}, Case{AttackKind::selfish, 400'000, 500'000},
          Case{AttackKind::lead_stubborn, 400'000, 800'000},
          Case{AttackKind::fork_stubborn, 400'000, 500'000},
          Case{AttackKind::stubborn, 350'000, 900'000},
          Case{AttackKind::stubborn, 350'000, 1'000'000},
          Case{AttackKind::trail_stubborn, 400'000, 0},
          Case{AttackKind::optimal_selfish, 350'000, 500'000}}) {
        const AttackRun run{race(kind, blocks, share, gamma), line_of(12)};
        ASSERT_NO_FATAL_FAILURE(run.expect_no_violation());
        const auto& revenue = run.figure("revenue_share");
        EXPECT_NEAR(revenue.value, revenue.theory.value(), tolerance(blocks))
            << run.outcome().name << " with " << share << ", " << gamma;
        EXPECT_NEAR(revenue.value, counted_share(run), 1e-9);
        EXPECT_EQ(run.outcome().succeeded,
                  revenue.value > run.figure("honest_share").value + run.figure("luck").value);
    }
}

TEST(StrategicMining, LosesFewerBlocksThanTheOthers) {
    const auto blocks = static_cast<std::uint32_t>(bezant::test::seeds_to_try(1'000));
    const AttackRun run{race(AttackKind::selfish, blocks, 400'000, 500'000), line_of(12)};
    ASSERT_NO_FATAL_FAILURE(run.expect_no_violation());
    const double lost = run.figure("stale_his").value + run.figure("stale_others").value;
    EXPECT_EQ(lost, static_cast<double>(run.summary().blocks.stale));
    EXPECT_GT(run.figure("stale_others").value, run.figure("stale_his").value);
}

// The finder of the rival block always mines on it, whichever block it receives first. Above 0.9
// its hash rate must go elsewhere.
TEST(StrategicMining, ATieSplitsTheNetworkAsAskedFor) {
    const auto blocks = static_cast<std::uint32_t>(bezant::test::seeds_to_try(1'000));
    for (const PartsPerMillion gamma : {0U, 250'000U, 500'000U, 750'000U, 960'000U, 1'000'000U}) {
        const AttackRun run{race(AttackKind::selfish, blocks, 400'000, gamma), line_of(12)};
        ASSERT_NO_FATAL_FAILURE(run.expect_no_violation());
        const auto& split = run.figure("tie_share");
        EXPECT_NEAR(split.theory.value(), gamma / 1e6, 2e-3) << gamma;
        EXPECT_NEAR(split.value, split.theory.value(), gamma > 900'000 ? 1e-5 : 0.03) << gamma;
    }
}

TEST(StrategicMining, WithRealWorkTheFinderKeepsItsHashRate) {
    Scenario scenario = race(AttackKind::selfish, 10, 300'000, 1'000'000);
    scenario.network.proof_of_work = ProofOfWork::searched;
    scenario.network.hashes_per_block = 5'000;
    scenario.mining.hash_rate = 100;  // theory needs blocks that are slower than the links
    const AttackRun run{std::move(scenario), line_of(12)};
    ASSERT_NO_FATAL_FAILURE(run.expect_no_violation());
    EXPECT_NEAR(run.figure("tie_share").theory.value(), 0.9, 1e-6);
}

// Blocks are found every few hours here, and travel in less than a second. All others take the
// attacker's block at once, so none waits for the end of a tie.
TEST(StrategicMining, TheTimeOfSecrecyIsNoPropagation) {
    const AttackRun run{race(AttackKind::selfish, 300, 400'000, 1'000'000), line_of(12)};
    ASSERT_NO_FATAL_FAILURE(run.expect_no_violation());
    EXPECT_LT(run.summary().propagation.p90, seconds(1));
    EXPECT_GT(run.figure("withheld_seconds").value, 600);
}

TEST(AttackerLinks, LeadToTheShareAskedForAndKeepTheNetworkTogether) {
    for (std::uint64_t seed = 1; seed <= bezant::test::seeds_to_try(50); ++seed) {
        Random random{seed};
        Scenario scenario = test::attacked(test::sampled(seed, 21), AttackKind::selfish, 7);
        const PartsPerMillion share = 50'000 * static_cast<PartsPerMillion>(random.below(21));
        scenario.attack.connections = share;
        Graph graph = line_of(21);  // without the attacker it falls into two parts
        link_attacker(scenario, graph);
        EXPECT_EQ(graph.degree(7), std::max(share / 50'000, 2U)) << share;
        EXPECT_TRUE(check_connected(graph, {})) << seed;
        EXPECT_TRUE(graph.has_edge(3, 4)) << "the others keep their links";
    }
}

TEST(AttackerLinks, LetItsBlocksArriveFirstMoreOften) {
    const auto tie_share = [](PartsPerMillion connections) {
        Scenario scenario = race(AttackKind::selfish, 400, 400'000, 0);
        scenario.attack.gamma.reset();
        scenario.attack.connections = connections;
        const AttackRun run{std::move(scenario), line_of(12)};
        EXPECT_NEAR(run.figure("connections").value, connections / 1e6, 0.05);
        return run.figure("tie_share").value;
    };
    EXPECT_GT(tie_share(1'000'000), tie_share(200'000) + 0.1);
}

TEST(StrategicMining, WorksOnAnyNetworkWithRealWorkAndPayments) {
    for (std::uint64_t seed = 1; seed <= bezant::test::seeds_to_try(6); ++seed) {
        Scenario scenario = test::attacked(test::classroom(seed), AttackKind::optimal_selfish, 9);
        scenario.network.hashes_per_block = 500;
        scenario.workload.kind = WorkloadKind::stream;
        scenario.workload.blocks = 60;
        scenario.workload.payments_per_1000_seconds = 500;
        scenario.encode_messages = seed % 2 == 0;
        const AttackRun run{std::move(scenario), test::ten_participants()};
        ASSERT_NO_FATAL_FAILURE(run.expect_no_violation());
        EXPECT_GT(run.summary().transactions.confirmed, 0U) << run.seed_text();
        EXPECT_GT(run.figure("revenue_share").value, 0.0) << run.seed_text();
        EXPECT_TRUE(run.drops.empty()) << run.seed_text() << ": the attacker breaks no rule";
    }
}

}  // namespace
}  // namespace bezant::sim
