// SPDX-License-Identifier: Apache-2.0
// How many blocks are stale: in both models, and by theory.
#include <gtest/gtest.h>

#include <cmath>

#include "sim/relay/chain_growth.hpp"
#include "sim/relay/relay_world.hpp"
#include "sim/scenario/resolved_network.hpp"
#include "sim/scenario_file.hpp"
#include "sim/topology/generators/generators.hpp"
#include "sim/topology/generators/geographic.hpp"
#include "sim/topology/topology_text.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::sim {
namespace {

using test::text_of;

RegionModel regions_of_2019() { return *regions_from_toml(*built_in_file("internet_2019.toml")); }

struct Count {
    double stale = 0;
    double mined = 0;

    [[nodiscard]] double share() const { return stale / mined; }
    /// The standard error of the share.
    [[nodiscard]] double error() const { return std::sqrt(share() * (1 - share()) / mined); }
};

Count count_of(const Summary::Blocks& blocks) {
    return {static_cast<double>(blocks.stale), static_cast<double>(blocks.mined)};
}

/// Two mining centres of three participants each, with five seconds between them. They have 55 %
/// and 45 % of the hash rate.
Topology distant_centres() {
    return *topology_from_text(
        "0 1 10\n"
        "1 2 10\n"
        "0 2 10\n"
        "3 4 10\n"
        "4 5 10\n"
        "3 5 10\n"
        "2 3 5000\n");
}

Scenario on_distant_centres(std::uint64_t seed) {
    Scenario scenario = test::sampled(seed, 6);
    scenario.network.hashes_per_block = 100'000;
    scenario.mining.hash_rate = 1'000;  // a block in a hundred seconds
    scenario.mining.shares = {400'000, 100'000, 50'000, 300'000, 100'000, 50'000};
    scenario.workload.kind = WorkloadKind::stream;
    scenario.workload.blocks = 3'000;
    scenario.checkers = false;
    scenario.virtual_time_max = seconds(10'000'000);
    return scenario;
}

TEST(StaleRate, IsTheSameInBothModelsWhereMinersAreFarApart) {
    const Topology topology = distant_centres();
    const Scenario scenario = on_distant_centres(1);
    const auto whole = World{scenario, topology.graph}.run();
    ASSERT_TRUE(whole) << text_of(whole.error());
    const auto relayed =
        RelayWorld{scenario, resolved_network(topology, regions_of_2019(), scenario)}.run();
    ASSERT_TRUE(relayed) << text_of(relayed.error());
    const Count one = count_of(whole->blocks);
    const Count other = count_of(relayed->blocks);
    // Four standard errors: one false alarm in 16,000 seeds.
    EXPECT_NEAR(one.share(), other.share(), 4 * std::hypot(one.error(), other.error()));
    // An announcement, a request and the block: 15 seconds. Without these latencies it would be 0.
    const double both = 2 * 0.55 * 0.45 * 15 / 100;
    EXPECT_NEAR(other.share(), both, 0.2 * both);
    EXPECT_NEAR(relayed->stale_share_expected, other.share(),
                4 * other.error() + 0.03 * other.share());
}

TEST(ExpectedStaleShare, FollowsFromASingleDelay) {
    // All hear of a block after two seconds. So the chain takes two seconds longer for each block.
    Quantiles delays;
    delays.add(seconds(2), 1'000);
    for (const double interval : {0.5, 2.0, 10.0, 600.0})
        EXPECT_NEAR(expected_stale_share(delays, interval), 2 / (2 + interval), 0.001);
}

TEST(ExpectedStaleShare, LeavesOutTheFinder) {
    Quantiles none;
    EXPECT_EQ(expected_stale_share(none, 10), 0);
    Quantiles alone;
    alone.add(Duration{});
    EXPECT_NEAR(expected_stale_share(alone, 10), 0, 1e-12);
    // Of two equal miners the finder hears at once, and the other after six seconds.
    Quantiles two;
    two.add(Duration{});
    two.add(seconds(6));
    EXPECT_NEAR(expected_stale_share(two, 600), 3.0 / 600, 0.0001);
}

// The theory holds from short delays to such that are longer than the interval.
TEST(ExpectedStaleShare, AgreesWithSimulations) {
    const RegionModel regions = regions_of_2019();
    for (const std::uint32_t interval_s : {1U, 3U, 10U, 60U}) {
        Scenario scenario = *scenario_from_toml(*built_in_file("internet.toml"), "internet.toml");
        scenario.participants = 200;
        scenario.network.hashes_per_block = scenario.mining.hash_rate * interval_s;
        scenario.workload.blocks = 6'000;
        Random random = Random{interval_s}.stream("topology");
        const auto topology = geographic(scenario.participants, regions, random);
        const auto summary =
            RelayWorld{scenario, resolved_network(*topology, regions, scenario)}.run();
        ASSERT_TRUE(summary) << text_of(summary.error());
        const Count count = count_of(summary->blocks);
        EXPECT_NEAR(summary->stale_share_expected, count.share(),
                    4 * count.error() + 0.02 * count.share())
            << interval_s;
    }
}

}  // namespace
}  // namespace bezant::sim
