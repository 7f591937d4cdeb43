// SPDX-License-Identifier: Apache-2.0
// Which peer is evicted when all inbound slots are full.
#include "core/participant/peers/inbound_eviction.hpp"

#include <gtest/gtest.h>

#include "core/base/random.hpp"
#include "tests/seeds.hpp"
#include "tests/support/network_addresses.hpp"
#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

Time at_second(std::int64_t second) { return from_unix_seconds(1'000'000 + second); }

/// Peers that connected one second apart, each from its own group, and were of no use so far.
std::vector<InboundPeer> strangers(std::uint32_t count) {
    std::vector<InboundPeer> peers;
    for (std::uint32_t i = 0; i < count; ++i)
        peers.push_back({.peer = PeerId{i},
                         .group = group_of(address_in(i, 1)),
                         .group_secret = i,
                         .connected_at = at_second(i),
                         .ping_time = std::nullopt,
                         .payment_at = std::nullopt,
                         .block_at = std::nullopt});
    return peers;
}

TEST(InboundEviction, AlwaysKeepsAFew) {
    EXPECT_EQ(choose_to_evict({}), std::nullopt);
    EXPECT_EQ(choose_to_evict(strangers(4)), std::nullopt) << "four secret groups are protected";
    EXPECT_NE(choose_to_evict(strangers(5)), std::nullopt);
}

TEST(InboundEviction, EvictsTheNewestOfTheLargestGroup) {
    auto peers = strangers(40);
    for (const std::uint32_t i : {22U, 25U, 30U}) peers[i].group = group_of(address_in(999, i));
    EXPECT_EQ(choose_to_evict(peers), PeerId{30});
}

TEST(InboundEviction, ProtectsTheLongestConnectedHalf) {
    auto peers = strangers(44);
    for (std::uint32_t i = 0; i < 20; ++i) peers[i].group = group_of(address_in(999, i));
    EXPECT_EQ(choose_to_evict(peers), PeerId{39});
}

TEST(InboundEviction, ChoosesTheGroupWithTheNewestPeerOfEqualGroups) {
    EXPECT_EQ(choose_to_evict(strangers(40)), PeerId{35})
        << "the last four are protected by their groups";
}

TEST(InboundEviction, ProtectsUsefulPeers) {
    const auto spares = [](auto make_useful) {
        auto peers = strangers(60);
        for (InboundPeer& each : peers) each.group_secret = 60 - each.peer.value;
        InboundPeer& last = peers.back();
        EXPECT_EQ(choose_to_evict(peers), last.peer);
        make_useful(last);
        return choose_to_evict(peers) != last.peer;
    };
    EXPECT_TRUE(spares([](InboundPeer& each) { each.group_secret = 1'000; }));
    EXPECT_TRUE(spares([](InboundPeer& each) { each.ping_time = milliseconds(900); }));
    EXPECT_TRUE(spares([](InboundPeer& each) { each.payment_at = at_second(0); }));
    EXPECT_TRUE(spares([](InboundPeer& each) { each.block_at = at_second(0); }));
    EXPECT_TRUE(spares([](InboundPeer& each) { each.connected_at = at_second(-1); }));
}

TEST(InboundEviction, DoesNotProtectSlowPeers) {
    auto peers = strangers(60);
    for (InboundPeer& each : peers) {
        each.group_secret = 60 - each.peer.value;
        each.ping_time = milliseconds(100 + each.peer.value);
    }
    EXPECT_EQ(choose_to_evict(peers), PeerId{59});
}

TEST(InboundEviction, DoesNotDependOnTheOrderOfPeers) {
    for (std::uint64_t seed = 1; seed <= seeds_to_try(200); ++seed) {
        Random random{seed};
        auto peers = strangers(static_cast<std::uint32_t>(random.below(80)));
        for (InboundPeer& each : peers) {
            each.group = group_of(address_in(static_cast<std::uint32_t>(random.below(9)), 1));
            each.group_secret = random.below(4);
            each.connected_at = at_second(random.between(0, 5));
            if (random.chance(1, 3)) each.ping_time = seconds(random.between(0, 3));
            if (random.chance(1, 3)) each.payment_at = at_second(random.between(0, 3));
            if (random.chance(1, 3)) each.block_at = at_second(random.between(0, 3));
        }
        const auto evicted = choose_to_evict(peers);
        random.shuffle(peers);
        ASSERT_EQ(choose_to_evict(peers), evicted) << seed;
    }
}

// An attacker that opens connections from one group cannot evict the earlier peers.
TEST(InboundEviction, AFloodFromOneGroupEvictsOnlyItself) {
    std::vector<InboundPeer> peers = strangers(100);
    for (std::uint32_t i = 100; i < 1'000; ++i) {
        peers.push_back(peers.front());
        peers.back().peer = PeerId{i};
        peers.back().group = group_of(address_in(5'000, i));
        peers.back().group_secret = 0;
        peers.back().connected_at = at_second(i);
        if (peers.size() <= 117) continue;
        const PeerId evicted = choose_to_evict(peers).value();
        ASSERT_GE(evicted, PeerId{100});
        std::erase_if(peers, [&](const InboundPeer& each) { return each.peer == evicted; });
    }
}

class InboundSlots : public testing::Test {
protected:
    /// Connects five peers with short ping times, which are all protected.
    std::vector<std::shared_ptr<Stranger>> fill() {
        std::vector<std::shared_ptr<Stranger>> peers;
        for (std::uint32_t i = 0; i < 5; ++i) {
            peers.push_back(network.stranger(0, true, {}, address_in(i, 1)));
            network.run_for(seconds(1));
        }
        return peers;
    }
    void give_addresses(std::uint32_t count) {
        for (std::uint32_t i = 0; i < count; ++i)
            network.happen(0, AddressesGiven{{address_in(100 + i, 1)}});
    }

    TestNetwork network{1, {.options = {.inbound_slots = 5}}};
};

TEST_F(InboundSlots, RefusesANewPeerWhenAllOthersAreProtected) {
    const auto peers = fill();
    for (const auto& each : peers) {
        EXPECT_TRUE(each->connected);
        EXPECT_EQ(each->heard<Ping>().size(), 1U) << "the ping time is measured";
    }
    const auto sixth = network.stranger(0, false, {}, address_in(9, 1));
    std::size_t connected = sixth->connected ? 1 : 0;
    for (const auto& each : peers) connected += each->connected ? 1U : 0U;
    EXPECT_EQ(connected, 5U);
    EXPECT_TRUE(network.effects(0).of_kind("peer_dropped").empty()) << "nobody is to blame";
}

TEST_F(InboundSlots, SendsAddressesToARefusedPeer) {
    give_addresses(200);
    const auto peers = fill();
    network.says(*peers.front(), GetAddresses{});
    const auto sixth = network.stranger(0, false, {}, address_in(9, 1));
    EXPECT_FALSE(sixth->connected) << "five peers with short ping times are protected";
    ASSERT_EQ(sixth->inbox.size(), 2U);
    EXPECT_TRUE(std::holds_alternative<Hello>(sixth->inbox[0]));
    EXPECT_EQ(sixth->heard<Addresses>(), peers.front()->heard<Addresses>())
        << "the same answer as for any other peer, however often it dials";
    EXPECT_GT(sixth->heard<Addresses>().at(0).addresses.size(), 40U);
    EXPECT_EQ(network.stranger(0, true, {}, address_in(10, 1))->heard<Addresses>(),
              sixth->heard<Addresses>());
}

TEST_F(InboundSlots, SendsAddressesToAnEvictedPeerUnlessItHasThem) {
    TestNetwork wide{1, {.options = {.inbound_slots = 12}}};
    wide.happen(0, AddressesGiven{{address_in(500, 1)}});
    for (const bool asks : {false, true}) {
        std::vector<std::shared_ptr<Stranger>> peers;
        for (std::uint32_t i = 0; i < 40; ++i) {
            peers.push_back(wide.stranger(0, true, {}, address_in(i, 1)));
            if (asks) wide.says(*peers.back(), GetAddresses{});
        }
        std::size_t evicted = 0;
        for (const auto& each : peers) {
            const bool is_told = asks || !each->connected;
            EXPECT_EQ(each->heard<Addresses>().size(), is_told ? 1U : 0U);
            evicted += each->connected ? 0U : 1U;
        }
        EXPECT_GE(evicted, 28U);
        for (const auto& each : peers)
            if (each->connected) wide.hang_up(*each);
        wide.run_for(seconds(1));
    }
}

}  // namespace
}  // namespace bezant::test
