// SPDX-License-Identifier: Apache-2.0
// Signers under load reach a plateau (docs/design/signed.md, "Overload").
#include <gtest/gtest.h>

#include "core/participant/signing/rounds/proposal_size.hpp"
#include "sim/topology/generators/generators.hpp"
#include "sim/world.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::sim::test {
namespace {

constexpr std::int64_t load_seconds = 60;

/// Four signers who are all linked, and so many payments a second.
Scenario loaded_signers(std::uint64_t seed, std::uint32_t offered, std::uint64_t upload_bps) {
    Scenario scenario = classroom(seed);
    scenario.participants = scenario.network.signers = 4;
    scenario.network.allocation = bezants(100'000);
    scenario.network.allocation_coins = 25 * offered;
    scenario.link.bandwidth_bps = upload_bps;
    scenario.link.shared_upload = true;
    scenario.workload.kind = WorkloadKind::stream;
    scenario.workload.duration = seconds(load_seconds);
    scenario.workload.payments_per_1000_seconds = 1'000 * offered;
    return scenario;
}

/// Returns how many payments a second are final while the load lasts.
double final_a_second(const Scenario& scenario) {
    World world{scenario, *complete(scenario.participants)};
    world.hold(World::Hold::run);
    EXPECT_TRUE(world.run_for(seconds(load_seconds)));
    std::size_t payments = 0;
    for (BlockIndex block = world.tip_of(0).value(); block != genesis_index;
         block = world.archive().blocks()[block].parent)
        payments += world.archive().body(block).size() - 1;
    return static_cast<double>(payments) / load_seconds;
}

TEST(SignersUnderLoad, FiveTimesTheLoadThatTheLinksCarryGivesAPlateau) {
    for (std::uint64_t seed = 1; seed <= bezant::test::seeds_to_try(3); ++seed) {
        const double carried = final_a_second(loaded_signers(seed, 20, 250'000));
        EXPECT_GT(carried, 16) << seed;
        EXPECT_GT(final_a_second(loaded_signers(seed, 125, 250'000)), 0.8 * carried) << seed;
    }
}

TEST(SignersUnderLoad, DistanceIsNotTakenForANarrowLink) {
    Scenario scenario = loaded_signers(1, 30, 0);
    scenario.link.latency_min = scenario.link.latency_max = milliseconds(400);
    EXPECT_GT(final_a_second(scenario), 24);
}

TEST(SignersUnderLoad, TheFirstBurstAfterAStartNeedsNoTurnOfEachSigner) {
    Scenario scenario = loaded_signers(1, 30, 0);
    scenario.link.latency_min = scenario.link.latency_max = milliseconds(150);
    scenario.workload.duration = seconds(5);
    World world{scenario, *complete(scenario.participants)};
    world.hold(World::Hold::run);
    EXPECT_TRUE(world.run_for(seconds(8)));
    EXPECT_EQ(world.participant(0)->mempool().size(), 0U);
}

TEST(ProposalSize, GrowsOnFastLinksAndFallsAtOnceOnSlowOnes) {
    ProposalSize size{seconds(1)};
    const auto propose = [&](std::int64_t bytes_a_millisecond) {
        const auto bytes = static_cast<std::int64_t>(size.limit());
        size.note_own(size.limit(), milliseconds(100 + bytes / bytes_a_millisecond), true);
    };
    for (int turn = 0; turn < 6; ++turn) propose(10'000);
    EXPECT_GT(size.limit(), 4'000'000U);
    propose(40);
    EXPECT_NEAR(static_cast<double>(size.limit()), 40 * 650, 100) << "750 ms in all";
}

TEST(ProposalSize, NeitherAnOutageNorAClockNorAnAbandonedBlockMisleadsIt) {
    ProposalSize size{seconds(1)};
    size.note_own(300, milliseconds(100), true);
    const std::size_t before = size.limit();
    size.note_own(300, seconds(30'000), true);
    size.note_own(before, seconds(-3'600), true);
    size.note_own(before, milliseconds(100), false);
    EXPECT_EQ(size.limit(), before);
    size.note_own(before, milliseconds(1'400), true);
    EXPECT_EQ(size.limit(), before / 2);
}

}  // namespace
}  // namespace bezant::sim::test
