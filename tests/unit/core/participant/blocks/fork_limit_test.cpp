// SPDX-License-Identifier: Apache-2.0
// On an older network, free rivals of an overdue tip cannot fill a node.
#include "core/participant/blocks/fork_limit.hpp"

#include <gtest/gtest.h>

#include "core/chain/recent_headers.hpp"
#include "core/ledger/parameters_codec.hpp"
#include "tests/seeds.hpp"
#include "tests/support/byte_world.hpp"

namespace bezant::test {
namespace {

Parameters with_free_blocks() {
    Parameters rules = ByteWorld::network(1, 1);
    rules.schedule = TargetSchedule::realtime;
    rules.future_seconds_max = realtime_future_seconds(rules.block_interval_seconds);
    set_genesis(rules, rules.genesis.header.time, CompactTarget{0x1d00ffff}, {});
    return rules;
}

/// A participant whose network has paused for long.
struct Paused {
    Paused() {
        world.add();
        world.run_for(seconds(std::int64_t{10'000} * free_gap));
    }

    /// A new peer announces new headers after a known one. Returns whether they are kept.
    bool takes(BlockIndex parent, std::uint64_t count, std::uint32_t gap) {
        RecentHeaders recent{parent, blocks(), world.archive(0).context_of(parent).realtime, rules};
        std::vector<BlockHeader> headers;
        if (parent != genesis_index && salt % 2 == 0) headers.push_back(blocks()[parent].header);
        for (BlockHash last = blocks()[parent].hash; count > 0; --count) {
            const std::uint32_t time = recent.context().time + gap;
            headers.push_back(
                {1, last, {}, time, easiest_target(recent.context(), time, rules), ++salt});
            recent.add(headers.back(), rules);
            last = block_hash(headers.back());
        }
        world.says(0, world.stranger(0), Message{NewHeaders{headers}});
        return blocks().find(block_hash(headers.back())).has_value();
    }
    const BlockTree& blocks() { return world.archive(0).blocks(); }
    [[nodiscard]] BlockIndex best() const { return world[0].chain().best_header(); }

    const Parameters rules = with_free_blocks();
    const std::uint32_t free_gap = 100 * rules.block_interval_seconds;
    ByteWorld world{rules};
    std::uint32_t salt = 0;
};

TEST(ForkLimit, FreeForksOfAnyShapeAreBoundedWhateverTheNumberOfConnections) {
    for (std::uint64_t seed = 0; seed < seeds_to_try(20); ++seed) {
        Random random{seed};
        Paused node;
        for (int i = 0; i < 300; ++i) {
            const BlockIndex parent{static_cast<std::uint32_t>(random.below(node.blocks().size()))};
            node.takes(parent, 1 + random.below(1 + seed % 8), node.free_gap);
        }
        EXPECT_LE(node.blocks().size(),
                  1 + ForkLimit::burst +
                      ForkLimit::per_height * node.blocks().height_of(node.best()).value)
            << "seed " << seed;
    }
}

TEST(ForkLimit, PastTheLimitTheChainGrowsAndForksWithWorkAreKept) {
    Paused node;
    for (int i = 0; i <= ForkLimit::burst; ++i)
        ASSERT_TRUE(node.takes(genesis_index, 1, node.free_gap));
    EXPECT_FALSE(node.takes(genesis_index, 1, node.free_gap));
    EXPECT_TRUE(node.takes(node.best(), 100, node.free_gap));
    node.world.run_for(seconds(node.rules.block_interval_seconds));
    EXPECT_TRUE(node.takes(genesis_index, 2, node.free_gap));
    EXPECT_TRUE(node.takes(genesis_index, 1, 1));
    EXPECT_TRUE(node.takes(genesis_index, 1, 1));
    EXPECT_FALSE(node.takes(genesis_index, 1, node.free_gap));
}

TEST(ForkLimit, ALongHonestReorganisationDoesNotSplitTheNetworkAtTheNextRace) {
    Paused node;
    ASSERT_TRUE(node.takes(genesis_index, 1'000, node.free_gap));
    ASSERT_TRUE(node.takes(genesis_index, 1'001, node.free_gap));
    EXPECT_TRUE(node.takes(node.blocks()[node.best()].parent, 2, node.free_gap));
    EXPECT_FALSE(node.takes(genesis_index, 1'003, node.free_gap));
    node.world.run_for(seconds(std::int64_t{113} * node.rules.block_interval_seconds));
    EXPECT_TRUE(node.takes(genesis_index, 1'003, node.free_gap));
}

}  // namespace
}  // namespace bezant::test
