// SPDX-License-Identifier: Apache-2.0
#include "study/report/network_file.hpp"

#include <gtest/gtest.h>

#include "sim/topology/graphml.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::report {
namespace {

/// Some links have a latency, some a bandwidth, which may differ by direction.
sim::Graph with_random_traits(const sim::Graph& graph, Random& random) {
    std::vector<sim::LinkTraits> traits(graph.edges().size());
    for (sim::LinkTraits& link : traits) {
        if (random.chance(2, 3)) link.latency = Duration{random.between(0, 5'000'000)};
        if (!random.chance(1, 2)) continue;
        const std::uint64_t bps = random.below(1'000'000) + 1;
        link.bandwidth = {bps, random.chance(1, 2) ? bps : bps * 3};
    }
    traits.front().latency = milliseconds(1);
    return {graph.node_count(), {graph.edges().begin(), graph.edges().end()}, std::move(traits)};
}

TEST(NetworkFile, IsReadAsTheSameNetwork) {
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        Random random{seed};
        const auto size = static_cast<std::uint32_t>(random.between(3, 30));
        const sim::Graph graph = with_random_traits(sim::test::random_graph(random, size), random);
        sim::Topology network{graph, {}, {}};
        if (seed % 2 == 0)
            for (std::uint32_t i = 0; i < size; ++i)
                network.labels.push_back(fmt::format("<{}> & \"ö\"", i));
        for (std::uint32_t i = 0; i < size && seed % 3 == 0; ++i) {
            network.regions.push_back(static_cast<std::uint32_t>(random.below(6)));
            network.bandwidths.push_back({1 + (random.next() >> 16U), 1 + random.below(1'000'000)});
        }
        const auto read = sim::topology_from_graphml(network_file(network));
        ASSERT_TRUE(read) << read.error().message;
        EXPECT_EQ(*read, network) << "seed " << seed;
    }
}

TEST(NetworkFile, GivesABandwidthFromSourceToTargetWhicheverIsDeclaredFirst) {
    constexpr std::string_view text = R"(<graphml>
        <key id="b" for="edge" attr.name="bandwidth_bps"/>
        <key id="r" for="edge" attr.name="bandwidth_back_bps"/>
        <graph edgedefault="undirected"><node id="1"/><node id="0"/>
        <edge source="1" target="0"><data key="b">7</data><data key="r">9</data></edge>
        </graph></graphml>)";
    const auto read = sim::topology_from_graphml(text);
    ASSERT_TRUE(read);
    EXPECT_EQ(read->graph.traits(0).bandwidth, (sim::LinkBandwidth{9, 7}));
}

}  // namespace
}  // namespace bezant::report
