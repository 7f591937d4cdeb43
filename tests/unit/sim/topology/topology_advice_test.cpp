// SPDX-License-Identifier: Apache-2.0
// What a reader says of values that it does not read, or may read wrongly.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/topology/topology_text.hpp"

namespace bezant::sim {
namespace {

std::string advice_on(std::string_view text, const ReadingOptions& options = {}) {
    const auto topology = topology_from_text(text, options);
    if (!topology) return topology.error().message;
    std::string all;
    for (const auto& note : topology->notes) all += note.message + "\n";
    return all;
}

TEST(TopologyAdvice, LeadsToNoWrongUnit) {
    const std::string_view table = "source,target,latency_us,Bandwidth (Mbps)\n0,1,30000,10\n";
    EXPECT_THAT(advice_on(table), testing::AllOf(testing::HasSubstr("not read"),
                                                 testing::Not(testing::HasSubstr("--set"))));
    EXPECT_THAT(advice_on(table, {.latency = "latency_us"}), testing::HasSubstr("names a unit"));
}

TEST(TopologyAdvice, NamesTheTitlesOfTheEnds) {
    EXPECT_THAT(advice_on("peer_a,peer_b,first_seen\nx,y,today\n"),
                testing::HasSubstr("'source' and 'target'"));
}

TEST(TopologyAdvice, NamesHashRatesThatAreNotRead) {
    EXPECT_THAT(
        advice_on(
            R"(<graphml><key id="h" for="node" attr.name="hashrate" attr.type="double"/><graph edgedefault="undirected">
        <node id="0"><data key="h">3</data></node><node id="1"/><edge source="0" target="1"/></graph></graphml>)"),
        testing::HasSubstr("topology.hash_rate_attribute"));
}

}  // namespace
}  // namespace bezant::sim
