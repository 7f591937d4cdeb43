// SPDX-License-Identifier: Apache-2.0
#include "study/report/drawing/network_shape.hpp"

#include <gtest/gtest.h>

#include <set>
#include <utility>

#include "sim/topology/topology_spec.hpp"
#include "tests/unit/sim/scenarios.hpp"

namespace bezant::report {
namespace {

void expect_distinct_positions(const std::vector<NetworkPosition>& positions) {
    std::set<std::pair<double, double>> taken;
    for (const auto& [x, y] : positions) {
        EXPECT_TRUE(x >= 0 && x <= 1 && y >= 0 && y <= 1) << x << ", " << y;
        EXPECT_TRUE(taken.emplace(x, y).second) << x << ", " << y;
    }
}

TEST(NetworkPositions, OfTheClassroomAreAsOnATerminal) {
    const auto positions = network_positions(sim::test::ten_participants());
    expect_distinct_positions(positions);
    for (const sim::NodeIndex who : {1U, 2U, 3U}) {  // Alice, Bob, Carol and Dave are in one row
        EXPECT_EQ(positions[who].y, positions[0].y);
        EXPECT_GT(positions[who].x, positions[who - 1].x);
    }
    EXPECT_EQ(positions[6].x, 0);  // Grace is at the left, Frank at the right
    EXPECT_EQ(positions[5].x, 1);
}

TEST(NetworkPositions, AreDifferentInNetworksOfAnySize) {
    for (const auto& [generator, participants] : {std::pair{"line", 2U},
                                                  {"ring", 9U},
                                                  {"line", 30U},
                                                  {"complete", 40U},
                                                  {"regular:8", 500U},
                                                  {"barabasi-albert:4", 10'000U}}) {
        Random random{7};
        const auto topology = sim::topology_from_spec(generator, participants, random, nullptr);
        ASSERT_TRUE(topology) << generator;
        const auto positions = network_positions(topology->graph);
        ASSERT_EQ(positions.size(), participants);
        expect_distinct_positions(positions);
    }
}

}  // namespace
}  // namespace bezant::report
