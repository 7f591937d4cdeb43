// SPDX-License-Identifier: Apache-2.0
// What follows from a block that a peer sends, that is mined here, or that was stored.
#include <gtest/gtest.h>

#include <algorithm>
#include <ranges>
#include <vector>

#include "core/participant/limits.hpp"
#include "tests/unit/core/participant/with_a_peer.hpp"

namespace bezant::test {
namespace {

class BlockArrival : public WithAPeer {
protected:
    static std::vector<BlockIndex> asked_of(const Stranger& stranger) {
        std::vector<BlockIndex> blocks;
        for (const GetData& request : stranger.heard<GetData>())
            blocks.insert(blocks.end(), request.blocks.begin(), request.blocks.end());
        return blocks;
    }

    /// A peer announces the chain, and leaves without sending a body.
    void hear_of(const std::vector<BlockIndex>& chain) {
        const auto visitor = new_peer();
        network.says(*visitor, Headers{.headers = chain});
        network.hang_up(*visitor);
        network.run_for(seconds(1));
    }

    /// The peer sends a block that is so many seconds old, while another is asked for a chain that
    /// is longer by `lead` blocks. Returns whether the block is announced.
    bool announces(std::int64_t age, std::size_t lead) {
        const BlockIndex block = network.block_on(network.tip(0));
        const auto time = network.archive().blocks()[block].header.time;
        network.happen(0, LedgerTimeSet{network.now()});
        network.set_clock_ahead(0, from_unix_seconds(time + age) - network.now());
        const auto listener = new_peer();
        says(Headers{.headers = {block}});
        network.says(*new_peer(), Headers{.headers = network.chain_on(block, lead)});
        says(BlockMessage{.block = block});
        EXPECT_EQ(network.tip(0), block);
        return !listener->heard<Headers>().empty();
    }

    const std::int64_t usual_age =
        std::int64_t{headers_announced_max} * network.archive().parameters().block_interval_seconds;
};

TEST_F(BlockArrival, IsHeldBackOnlyIfItIsBothOldAndFarBehind) {
    EXPECT_TRUE(announces(usual_age + 1, headers_announced_max));
    EXPECT_TRUE(announces(usual_age, headers_announced_max + 1));
    EXPECT_FALSE(announces(usual_age + 1, headers_announced_max + 1));
}

TEST_F(BlockArrival, ThatWasHeldBackIsNotAnnouncedToLaterPeers) {
    ASSERT_FALSE(announces(usual_age + 1, headers_announced_max + 1));
    const auto listener = new_peer();
    network.run_for(network.options().request_timeout);
    ASSERT_EQ(listener->heard<Headers>().size(), 1U);
    EXPECT_TRUE(network.stranger(0)->heard<Headers>().empty());
}

TEST_F(BlockArrival, FromAnyoneEndsTheRequestForIt) {
    const auto chain = network.chain_on(genesis_index, blocks_behind_max + 3);
    hear_of(chain);
    says(Headers{.headers = {chain[0]}});
    ASSERT_TRUE(network[0].is_catching_up());
    network.says(*new_peer(), BlockMessage{.block = chain[0]});
    EXPECT_FALSE(network[0].is_catching_up());

    says(Headers{.headers = {chain[1]}});
    ASSERT_TRUE(network[0].is_catching_up());
    network.happen(0, BlockSubmitted{Boxed{network.archive().assemble(chain[1])}});
    EXPECT_FALSE(network[0].is_catching_up());
}

TEST_F(BlockArrival, IsNotAnnouncedToItsSender) {
    says(BlockMessage{.block = network.block_on(genesis_index)});
    EXPECT_TRUE(peer->heard<Headers>().empty());
}

TEST_F(BlockArrival, AheadOfTheClockAndUnrequestedIsNotTaken) {
    Block block = early_block(100);
    mine(block.header);
    says(BlockMessage{.block = network.add(block)});
    EXPECT_EQ(network.tip(0), genesis_index);
    EXPECT_EQ(score(), conduct_score_max / 5);
}

TEST_F(BlockArrival, IsRequestedFromAPeerThatHasOnlyTheStartOfTheBestChain) {
    const auto chain = network.chain_on(genesis_index, 3);
    network.mine(0);
    network.mine(0);
    hear_of(chain);
    says(Headers{.headers = {chain[0]}});
    EXPECT_EQ(asked_of(*peer), std::vector{chain[0]});
}

TEST_F(BlockArrival, IsRequestedFromOnePeerAndOthersGetNoEmptyRequest) {
    const auto chain = network.chain_on(genesis_index, 2);
    says(Headers{.headers = {chain[0]}});
    const auto ahead = new_peer();
    network.says(*ahead, Headers{.headers = chain});
    EXPECT_EQ(peer->heard<GetData>().size(), 1U);
    EXPECT_EQ(asked_of(*ahead), std::vector{chain[1]});
}

TEST_F(BlockArrival, IsRequestedFromAnotherPeerOnceTheMostBodiesWaitForIt) {
    const auto chain = network.chain_on(genesis_index, stalled_bodies_max + 1);
    says(Headers{.headers = {chain[0]}});
    const auto quick = new_peer();
    network.says(*quick, Headers{.headers = chain});
    for (const BlockIndex block : chain | std::views::drop(1)) {
        EXPECT_EQ(std::ranges::count(asked_of(*quick), chain[0]), 0);
        network.says(*quick, BlockMessage{.block = block});
    }
    EXPECT_EQ(std::ranges::count(asked_of(*quick), chain[0]), 1);
}

TEST_F(BlockArrival, ThatIsInvalidIsBlamedOnItsSenderAfterAWholeWindowOfBodiesHasWaited) {
    const auto chain = network.chain_on(genesis_index, body_window_max + 1);
    says(Headers{.headers = chain});
    for (std::size_t i = 1; i < body_window_max; ++i) says(BlockMessage{.block = chain[i]});
    EXPECT_EQ(asked_of(*peer).size(), body_window_max);
    says(BlockMessage{.block = chain.front()});
    says(BlockMessage{.block = chain.back()});
    ASSERT_EQ(network.tip(0), chain.back());

    const BlockIndex good = network.block_on(chain.back());
    const BlockIndex bad = network.block_on(good, {}, Amount{1});
    const BlockIndex child = network.block_on(bad);
    says(Headers{.headers = {good, bad, child}});
    for (const BlockIndex block : {bad, child, good}) says(BlockMessage{.block = block});
    const auto refused = network.effects(0).of_kind("block_refused");
    ASSERT_FALSE(refused.empty());
    for (const Noticed& each : refused) EXPECT_EQ(each.peer, peer->seen_as);
}

TEST(WaitingBodies, ThatFillHalfOfTheirRoomStopRequestsForMore) {
    TestNetwork model{1};
    const std::size_t bytes = model.archive().body_bytes(model.block_on(genesis_index));
    for (const std::size_t half : {bytes, bytes + 1}) {
        TestNetwork::Settings settings;
        settings.options.waiting_body_bytes_max = 2 * half;
        settings.options.blocks_in_flight_per_peer_max = 2;
        TestNetwork network{1, settings};
        const auto chain = network.chain_on(genesis_index, 3);
        const auto peer = network.stranger(0);
        network.says(*peer, Headers{.headers = chain});
        network.says(*peer, BlockMessage{.block = chain[1]});
        EXPECT_EQ(peer->heard<GetData>().size(), half == bytes ? 1U : 2U);
    }
}

// Of six equal peers, the four oldest are protected, and then the older of the other two.
TEST(NewestInboundPeer, IsNotEvictedAfterItHasSentABlockOrAPayment) {
    for (const bool sends_block : {true, false}) {
        TestNetwork::Settings settings;
        settings.options.inbound_slots = 6;
        TestNetwork network{1, settings};
        std::vector<std::shared_ptr<Stranger>> peers;
        while (peers.size() < 6) peers.push_back(network.stranger(0));
        EXPECT_EQ(peers[5]->heard<Ping>().size(), 1U) << "its ping time would count, too";
        if (sends_block) {
            network.says(*peers[5], BlockMessage{.block = network.block_on(genesis_index)});
        } else {
            const auto payment =
                network.archive().add_transaction(network.payment(0, 0, PublicKeyHash{}));
            network.says(*peers[5], Inventory{.payments = {payment}});
            network.says(*peers[5], PaymentMessage{.payment = payment});
        }
        network.stranger(0);
        EXPECT_TRUE(peers[5]->connected);
        EXPECT_FALSE(peers[4]->connected);
    }
}

TEST(BlockOfAnEarlierRun, IsNotStoredAgainWhenItReturnsToTheBestChain) {
    TestNetwork network{1};
    const BlockIndex block = network.mine(0);
    network.crash(0);
    network.start(0);
    network.happen(0, BlockSetAside{.block = block, .is_aside = true});
    network.happen(0, BlockSetAside{.block = block, .is_aside = false});
    EXPECT_EQ(network.tip(0), block);
    EXPECT_EQ(network.effects(0).stored, std::vector{block});
}

TEST(BlockOfAnEarlierRun, IsIgnoredIfItsParentIsMissing) {
    TestNetwork network{1};
    const auto chain = network.chain_on(genesis_index, 3);
    network.crash(0);
    network.effects(0).stored = {chain[0], chain[2]};
    network.start(0);
    EXPECT_EQ(network.tip(0), chain[0]);
    EXPECT_FALSE(network[0].chain().has_body(chain[2]));
}

TEST(BlockOfAnEarlierRun, TakesTheCoinsThatItSpendsOutOfTheWallet) {
    TestNetwork network{1, {.coins_each = 3}};
    network.crash(0);
    network.effects(0).stored = {
        network.block_on(genesis_index, {network.payment(0, 0, PublicKeyHash{})})};
    network.start(0);
    EXPECT_EQ(network[0].wallet().confirmed(network[0].chain()), bezants(2));
}

class OwnMiningJob : public WithAPeer {
protected:
    OwnMiningJob() : WithAPeer({.proof_of_work = ProofOfWork::searched}) {}

    MiningJob job() { return network.effects(0).job.value(); }
};

TEST_F(OwnMiningJob, NeverGetsATimeThatIsTooFarAhead) {
    const Parameters& rules = network.archive().parameters();
    const std::uint32_t latest = rules.genesis.header.time + 2;
    network.happen(0, LedgerTimeSet{from_unix_seconds(latest - rules.future_seconds_max)});
    network.happen(0, MiningSwitched{.on = true});
    for (int refreshed = 0; refreshed < 3; ++refreshed) {
        network.run_for(network.options().template_interval);
        EXPECT_LE(job().header.time, latest);
    }
}

TEST_F(OwnMiningJob, EndsWithItsFirstNonce) {
    network.happen(0, MiningSwitched{.on = true});
    MiningJob bad = job();
    const Uint256 target = target_from_compact(bad.header.target).value();
    while (meets_target(block_hash(bad.header), target)) ++bad.header.nonce;
    for (int i = 0; i < 2; ++i)
        network.happen(0, NonceFound{.job = bad.job, .nonce = bad.header.nonce});
    EXPECT_EQ(network.effects(0).of_kind("block_refused").size(), 1U);
}

}  // namespace
}  // namespace bezant::test
