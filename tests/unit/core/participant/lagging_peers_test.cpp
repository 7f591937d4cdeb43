// SPDX-License-Identifier: Apache-2.0
// Outbound peers that answer, but whose chain stays behind.
#include "core/participant/peers/lagging_peers.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>

#include "core/participant/limits.hpp"
#include "tests/support/network_addresses.hpp"
#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

/// A participant that answers dials, and requests for headers with the chain that it has.
struct Listener {
    NetworkAddress address;
    std::shared_ptr<Stranger> stranger;
    std::vector<BlockIndex> chain{};
    PeerId greeted_as{};
    std::size_t questions_answered = 0;
};

class LaggingPeers : public testing::Test {
protected:
    static constexpr std::size_t slots = 4;
    static TestNetwork::Settings settings() {
        return {.options = {.outbound_slots = slots, .feeler_interval = {}}};
    }
    void SetUp() override {
        for (std::uint32_t group = 0; group < slots; ++group) add_listener(group);
        run_for(seconds(10));
        ASSERT_EQ(connected(), slots);
    }
    Listener& add_listener(std::uint32_t group) {
        const NetworkAddress address = address_in(group, 1);
        listeners.push_back({.address = address, .stranger = network.listener(address)});
        network.happen(0, AddressesGiven{{address}});
        return listeners.back();
    }
    void run_for(Duration span) {
        for (const Time end = network.now() + span; network.now() < end;) {
            network.run_for(seconds(1));
            for (Listener& listener : listeners) converse(listener);
        }
    }
    void converse(Listener& listener) {
        Stranger& stranger = *listener.stranger;
        if (!stranger.connected) return;
        if (listener.greeted_as != stranger.seen_as) network.says(stranger, network.hello());
        listener.greeted_as = stranger.seen_as;
        for (; listener.questions_answered < stranger.heard<GetHeaders>().size();
             ++listener.questions_answered)
            network.says(stranger, Headers{.headers = listener.chain});
    }
    void brings(Stranger& peer, BlockIndex block) {
        network.says(peer, Headers{.headers = {block}});
        network.says(peer, BlockMessage{.block = block});
        run_for(seconds(1));
    }
    /// Lets this peer send a new block on the tip.
    BlockIndex brings_block(Stranger& peer) {
        brings(peer, network.block_on(network.tip(0)));
        return network.tip(0);
    }
    [[nodiscard]] std::size_t connected() const {
        return static_cast<std::size_t>(std::ranges::count_if(
            listeners, [](const Listener& listener) { return listener.stranger->connected; }));
    }

    TestNetwork network{1, settings()};
    std::shared_ptr<Stranger> inbound = network.stranger(0);
    std::deque<Listener> listeners;
};

TEST_F(LaggingPeers, ReplacesAPeerThatLacksABlock) {
    const Listener& spare = add_listener(slots);
    const BlockIndex block = brings_block(*inbound);
    for (Listener& listener : listeners) listener.chain = {block};
    listeners[1].chain = {};
    run_for(chain_lag_max - seconds(10));
    EXPECT_TRUE(listeners[1].stranger->connected);
    EXPECT_EQ(network.dials_to(spare.address), 0U);
    run_for(seconds(60));
    EXPECT_FALSE(listeners[1].stranger->connected);
    EXPECT_TRUE(spare.stranger->connected);
    EXPECT_EQ(connected(), slots);
    EXPECT_TRUE(network.effects(0).of_kind("peer_dropped").empty()) << "it is no misconduct";
}

TEST_F(LaggingPeers, KeepsAPeerThatHasTheBlocksButDoesNotAnnounceThem) {
    const Listener& spare = add_listener(slots);
    for (int i = 0; i < 10; ++i) {
        const BlockIndex block = brings_block(*inbound);
        for (Listener& listener : listeners) listener.chain.push_back(block);
        run_for(chain_lag_max);
    }
    EXPECT_EQ(network.dials_to(spare.address), 0U);
    EXPECT_EQ(connected(), slots);
}

TEST_F(LaggingPeers, KeepsAPeerOnARivalBranchWithAsMuchWork) {
    const Listener& spare = add_listener(slots);
    const BlockIndex rival = network.block_on(genesis_index);
    const BlockIndex tip = brings_block(*inbound);
    brings(*inbound, rival);
    ASSERT_EQ(network.tip(0), tip);
    for (Listener& listener : listeners) listener.chain = {rival};
    run_for(chain_lag_max * 2);
    EXPECT_EQ(network.dials_to(spare.address), 0U);
}

TEST_F(LaggingPeers, KeepsLaggingPeersUntilAReplacementIsConnected) {
    const NetworkAddress dead = address_in(slots, 1);
    network.happen(0, AddressesGiven{{dead}});
    brings_block(*inbound);
    run_for(chain_lag_max * 3);
    EXPECT_GT(network.dials_to(dead), 1U);
    EXPECT_EQ(connected(), slots) << "though all of them lag";
}

TEST_F(LaggingPeers, KeepsThePeersThatSentBlocksLast) {
    brings_block(*listeners[1].stranger);
    brings_block(*listeners[0].stranger);
    brings_block(*listeners[2].stranger);
    brings_block(*inbound);
    for (std::uint32_t group = slots; group < 3 * slots; ++group) add_listener(group);
    run_for(chain_lag_max + seconds(120));
    EXPECT_TRUE(listeners[0].stranger->connected);
    EXPECT_FALSE(listeners[1].stranger->connected) << "half of the slots are kept, not more";
    EXPECT_TRUE(listeners[2].stranger->connected);
    EXPECT_FALSE(listeners[3].stranger->connected);
    EXPECT_EQ(connected(), slots);
}

}  // namespace
}  // namespace bezant::test
