// SPDX-License-Identifier: Apache-2.0
// A simulation gives the same results if threads verify its signatures.
#include <gtest/gtest.h>

#include <algorithm>

#include "sim/attacks/make_attack.hpp"
#include "system/workers/signature_pool.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::system {
namespace {

struct Run {
    std::string digest;
    std::uint64_t confirmed = 0;
    std::string attack;  ///< its outcome
    std::vector<sim::Count> rejections;

    friend bool operator==(const Run&, const Run&) = default;
};

Run run(const sim::Scenario& scenario, SignaturePool* pool) {
    sim::World world{scenario, sim::test::ten_participants(), sim::make_attack(scenario.attack),
                     pool};
    const auto summary = world.run();
    EXPECT_TRUE(summary) << sim::test::text_of(summary.error());
    if (!summary) return {};
    return {.digest = summary->digest,
            .confirmed = summary->transactions.confirmed,
            .attack = summary->attack ? summary->attack->detail : "",
            .rejections = summary->rejections};
}

/// Compares runs with different numbers of threads, fewer and more than there are processors.
void expect_the_same(const sim::Scenario& scenario) {
    const Run alone = run(scenario, nullptr);
    EXPECT_GT(alone.confirmed, 0U);
    for (const unsigned threads : {1U, 2U, 3U, 8U}) {
        SignaturePool pool{threads};
        const Run beside = run(scenario, &pool);
        EXPECT_EQ(beside, alone) << threads << " threads, seed " << scenario.seed;
    }
}

TEST(SignaturePool, ChangesNothingInASimulationWithManyPayments) {
    sim::Scenario scenario = sim::test::sampled(1, 10);
    scenario.workload.kind = sim::WorkloadKind::stream;
    scenario.workload.blocks = 20;
    scenario.workload.payments_per_1000_seconds = 2'000;
    expect_the_same(scenario);
}

TEST(SignaturePool, ChangesNothingIfMessagesAreSentAsBytes) {
    sim::Scenario scenario = sim::test::classroom(2);
    scenario.encode_messages = true;
    expect_the_same(scenario);
}

// Signatures of attackers are still verified, and at the same moment.
TEST(SignaturePool, ChangesNothingForForgedSignatures) {
    sim::Scenario scenario = sim::test::sampled(3, 10);
    scenario.attack.kind = sim::AttackKind::forge;
    scenario.attack.attacker = 9;
    EXPECT_EQ(
        std::ranges::count(run(scenario, nullptr).rejections, "bad_signature", &sim::Count::name),
        1);
    expect_the_same(scenario);
}

}  // namespace
}  // namespace bezant::system
