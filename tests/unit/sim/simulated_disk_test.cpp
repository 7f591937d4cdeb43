// SPDX-License-Identifier: Apache-2.0
#include "sim/faults/simulated_disk.hpp"

#include <gmock/gmock.h>

#include "core/base/random.hpp"

namespace bezant::sim {
namespace {

using testing::ElementsAre;

TEST(SimulatedDisk, LosesUnsyncedBlocksInACrash) {
    SimulatedDisk disk;
    EXPECT_TRUE(disk.append(BlockIndex{3}));
    EXPECT_TRUE(disk.append(BlockIndex{1}));
    EXPECT_TRUE(disk.sync(BlockIndex{1}));
    EXPECT_TRUE(disk.append(BlockIndex{7}));
    disk.crash();
    EXPECT_THAT(disk.load().value(), ElementsAre(BlockIndex{3}, BlockIndex{1}));
    EXPECT_EQ(disk.appended(), 2U);
}

TEST(SimulatedDisk, SyncsInTheOrderOfWriting) {
    SimulatedDisk disk;
    for (const std::uint32_t block : {5U, 6U, 7U}) EXPECT_TRUE(disk.append(BlockIndex{block}));
    disk.sync_first(2);
    disk.sync_first(1);
    EXPECT_EQ(disk.synced(), 2U);
    EXPECT_THAT(disk.load().value(), ElementsAre(BlockIndex{5}, BlockIndex{6}));
    disk.crash();
    disk.sync_first(3);
    EXPECT_EQ(disk.synced(), 2U);
}

TEST(SimulatedDisk, HoldsWhatAPlainListHolds) {
    Random random{1};
    SimulatedDisk disk;
    std::vector<BlockIndex> plain;
    BlockIndex block{1'000};
    for (int step = 0; step < 2'000; ++step) {
        block.value += random.chance(1, 4) ? static_cast<std::uint32_t>(random.below(9)) - 4 : 1;
        ASSERT_TRUE(disk.append(plain.emplace_back(block)));
        if (random.chance(1, 5)) disk.sync_first(plain.size() - random.index_below(2));
        if (!random.chance(1, 9)) continue;
        disk.crash();
        plain.resize(disk.synced());
        ASSERT_EQ(disk.load().value(), plain);
    }
}

}  // namespace
}  // namespace bezant::sim
