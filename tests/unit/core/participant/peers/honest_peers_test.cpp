// SPDX-License-Identifier: Apache-2.0
// No clock, branch or age of a connection lets an honest peer reach a quota or a score.
#include <gtest/gtest.h>

#include "tests/support/byte_world.hpp"
#include "tests/unit/core/participant/with_a_peer.hpp"

namespace bezant::test {
namespace {

constexpr Duration three_hours = seconds(10'800);

class HonestPeer : public WithAPeer {};

TEST(HonestPeers, ANodeWithASlowClockStaysConnectedThroughManyBlocks) {
    TestNetwork network{2};
    network.set_clock_ahead(1, Duration{} - three_hours);
    network.line();
    for (int i = 0; i < 300; ++i) {
        network.mine(0);
        network.run_for(milliseconds(100));
    }
    EXPECT_TRUE(network.are_connected(0, 1));
}

TEST_F(HonestPeer, PostponedHeadersAreNeitherKeptNorRequestedForEachBlock) {
    BlockHeader header = early_block(5'000).header;
    for (std::uint32_t i = 0; i < 2 * unconnected_headers_max; ++i) {
        says(NewHeaders{{header}});
        header.previous = block_hash(header);
    }
    EXPECT_TRUE(peer->connected);
    EXPECT_TRUE(peer->heard<GetHeaders>().empty());
    EXPECT_EQ(network.archive().blocks().size(), 1U);
    network.run_for(seconds(5'020));
    EXPECT_FALSE(peer->heard<GetHeaders>().empty());
}

TEST_F(HonestPeer, ABacklogBeyondAllCreditEndsTheConnectionWithoutBlame) {
    BlockHeader header = early_block(5'000).header;
    for (int i = 0; i < 20'000; ++i, header.previous = block_hash(header))
        says(NewHeaders{{header}});
    EXPECT_FALSE(peer->connected);
    EXPECT_TRUE(network.effects(0).of_kind("peer_dropped").empty());
}

TEST_F(HonestPeer, QuotasAndScoreDoNotFillWithTheAgeOfAConnection) {
    const BlockIndex block = network.mine(0);
    for (int hours = 0; hours < 12; ++hours) {
        for (int i = 0; i < 1'000; ++i) says(GetHeaders{.locator = {genesis_index}});
        says(GetData{.payments = {}, .blocks = std::vector(1'000, block)});
        says(BlockMessage{block});
        network.run_for(conduct_memory + seconds(1));
    }
    EXPECT_TRUE(peer->connected);
}

TEST_F(HonestPeer, MayAnnounceAStormOfBlocksOnAWeakBranch) {
    for (std::uint64_t i = 0; i < depth_kept_max + 10; ++i) network.mine(0);
    const auto weak = network.chain_on(genesis_index, 2);
    for (int i = 0; i < 3'000; ++i) {
        says(Headers{{weak.back()}});
        says(Headers{weak});
        network.run_for(milliseconds(5));
    }
    EXPECT_TRUE(peer->connected);
}

TEST(HonestPeers, OnlyTheOddClockIsReportedAndNoBlockIsNeeded) {
    TestNetwork network{3};
    network.set_clock_ahead(2, three_hours);
    network.line();
    network.connect(0, 2);
    network.run_for(seconds(1));
    EXPECT_EQ(network[0].clock_difference(), Duration{});
    EXPECT_EQ(network[2].clock_difference(), milliseconds(10) - three_hours);
    network.set_clock_ahead(2, {});
    network.run_for(seconds(21));
    EXPECT_EQ(network[2].clock_difference(), Duration{});
}

TEST(HonestPeers, AClockThatJumpsIsNoticedAlthoughOnlyOnePeerSendsBlocks) {
    TestNetwork network{3};
    network.line();
    network.run_for(seconds(1));
    network.set_clock_ahead(1, three_hours);
    network.mine(0);
    network.run_for(seconds(1));
    EXPECT_LT(network[1].clock_difference(), Duration{});
}

TEST(HonestPeers, BlocksOfAClockThatWasCorrectedAreNotHeldAgainstARightOne) {
    TestNetwork network{2};
    network.set_clock_ahead(0, three_hours);
    network.mine(0);
    network.set_clock_ahead(0, {});
    network.line();
    network.run_for(seconds(60));
    EXPECT_FALSE(network.agreed());
    EXPECT_TRUE(network.effects(1).of_kind("clock_differs").empty());
}

TEST_F(HonestPeer, ATimeThatWasDelayedIsNoWrongClock) {
    says(ClockMessage{.time = network.now() - three_hours});
    const Time answered = network.now();
    network.run_for(three_hours);
    EXPECT_EQ(peer->heard<ClockMessage>().back().role, ClockMessage::Role::question);
    says(ClockMessage{.time = answered, .role = ClockMessage::Role::answer});
    EXPECT_EQ(last("clock_differs"), "");
}

TEST(RealtimeNetwork, AFreeChildOfAnOldBlockIsNotKept) {
    Parameters rules = ByteWorld::network(1, 1);
    rules.schedule = TargetSchedule::realtime;
    ByteWorld world{rules};
    world.add();
    for (int i = 0; i < 3; ++i) world.mine(0);
    BlockHeader header = world.archive(0).blocks()[BlockIndex{1}].header;
    ++header.nonce;
    world.says(0, world.stranger(0), Message{NewHeaders{{header}}});
    BlockHeader boast = header;
    boast.previous = block_hash(header);
    boast.target = compact_from_target(Uint256{1});
    boast.version = 2;  // hashes do not count here, so it fails in another way
    world.says(0, world.stranger(0), Message{NewHeaders{{header, boast}}});
    EXPECT_EQ(world.archive(0).blocks().size(), 4U);
}

}  // namespace
}  // namespace bezant::test
