// SPDX-License-Identifier: Apache-2.0
// Dishonest signers do what the theory of quorums allows, and no more.
#include <gtest/gtest.h>

#include "sim/topology/generators/generators.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/attacks/attack_run.hpp"

namespace bezant::sim::test {
namespace {

/// Draws 1 to 7 signers among three more participants, and any number of them as dishonest.
Scenario drawn_signers(Random& random, AttackKind kind) {
    Scenario scenario = attacked(classroom(random.below(1'000'000)), kind, 0);
    scenario.network.signers = 1 + static_cast<std::uint32_t>(random.below(7));
    scenario.participants = scenario.network.signers + 3;
    scenario.attack.signers =
        static_cast<std::uint32_t>(random.below(scenario.network.signers + 1));
    scenario.workload.kind = WorkloadKind::stream;
    scenario.workload.duration = seconds(30);
    scenario.workload.payments_per_1000_seconds = 700;
    return scenario;
}

/// Whether two honest participants have different blocks of one height.
bool has_forked(const World& world) {
    const BlockTree& blocks = world.archive().blocks();
    for (ParticipantId who = 0; who < world.size(); ++who) {
        if (!world.is_honest(who)) continue;
        const BlockIndex tip = world.tip_of(who).value();
        const BlockIndex common = blocks.fork_point(tip, world.common_tip());
        if (common != tip && common != world.common_tip()) return true;
    }
    return false;
}

std::size_t needed_for_fork(const Scenario& scenario) {
    return 2 * quorum_of(scenario.network.signers) - scenario.network.signers;
}

TEST(DoubleSigning, ForksExactlyIfTwoQuorumsNeedShareNoHonestSigner) {
    Random random{1};
    for (std::uint64_t i = 0; i < bezant::test::seeds_to_try(30); ++i) {
        Scenario scenario = drawn_signers(random, AttackKind::double_sign);
        Fault cut{
            .kind = FaultKind::partition, .at = seconds(3), .participants = {}, .neighbour = {}};
        for (ParticipantId who = 0; who < scenario.participants; who += 2)
            cut.participants.push_back(who);
        scenario.faults = {cut, {FaultKind::heal, seconds(28), {}, {}}};
        const AttackRun run{scenario, *complete(scenario.participants)};
        ASSERT_TRUE(run.result()) << text_of(run.result().error());
        const bool are_enough = scenario.attack.signers >= needed_for_fork(scenario);
        EXPECT_EQ(has_forked(run.world()), are_enough) << run.seed_text();
        EXPECT_EQ(run.outcome().succeeded, are_enough) << run.seed_text();
        EXPECT_EQ(run.summary().agreement.is_halted, are_enough) << run.seed_text();
        EXPECT_EQ(run.summary().finality.lost > 0, are_enough) << run.seed_text();
        EXPECT_TRUE(are_enough || run.summary().transactions.pending == 0) << run.seed_text();
    }
}

TEST(DoubleSigning, MakesItsOwnPartitionIfTheScenarioHasNone) {
    Scenario scenario = attacked(classroom(1), AttackKind::double_sign, 0);
    scenario.network.signers = 4;
    scenario.attack.signers = 2;
    scenario.attack.connections = one_million;
    const AttackRun run{scenario, ten_participants()};
    ASSERT_TRUE(run.result()) << text_of(run.result().error());
    EXPECT_TRUE(has_forked(run.world()));
}

TEST(DishonestSigners, BelowTheirBoundUndoNothingOnAnyNetworkUnderAnyFaults) {
    Random random{2};
    for (std::uint64_t i = 0; i < bezant::test::seeds_to_try(40); ++i) {
        Scenario scenario =
            drawn_signers(random, i % 2 == 0 ? AttackKind::double_sign : AttackKind::censor);
        scenario.chaos = {.until = seconds(25), .mean_gap = seconds(4)};
        const AttackRun run{scenario, random_graph(random, scenario.participants)};
        ASSERT_TRUE(run.result()) << text_of(run.result().error());
        EXPECT_TRUE(run.summary().ledger.balanced) << run.seed_text();
        if (scenario.attack.kind == AttackKind::double_sign) {
            EXPECT_EQ(run.outcome().succeeded, has_forked(run.world())) << run.seed_text();
            if (scenario.attack.signers >= needed_for_fork(scenario)) continue;
        }
        run.expect_no_violation();
        EXPECT_EQ(run.summary().finality.undone, 0U) << run.seed_text();
    }
}

TEST(Censorship, SucceedsExactlyIfTheHonestSignersAreNoQuorum) {
    Random random{3};
    for (std::uint64_t i = 0; i < bezant::test::seeds_to_try(30); ++i) {
        const Scenario scenario = drawn_signers(random, AttackKind::censor);
        const AttackRun run{scenario, *complete(scenario.participants)};
        run.expect_no_violation();
        std::uint64_t victims = 0;
        std::uint64_t confirmed = 0;
        run.archive().transactions().for_each_known(
            [&](TransactionIndex payment, const TransactionFact& fact) {
                const PublicKey& payer = fact.transaction.inputs.front().public_key;
                if (fact.transaction.is_coinbase() ||
                    run.world().owner_of(public_key_hash(payer)) != scenario.participants - 1)
                    return;
                ++victims;
                confirmed += run.is_confirmed(payment) ? 1U : 0U;
            });
        const std::uint32_t all = scenario.network.signers;
        const bool can_block = all - scenario.attack.signers < quorum_of(all);
        EXPECT_GT(victims, 0U) << run.seed_text();
        EXPECT_EQ(confirmed, can_block ? 0 : victims) << run.seed_text();
        EXPECT_EQ(run.outcome().succeeded, can_block) << run.seed_text();
    }
}

}  // namespace
}  // namespace bezant::sim::test
