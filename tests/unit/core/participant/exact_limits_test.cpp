// SPDX-License-Identifier: Apache-2.0
// A peer may go up to each limit, and not one step beyond it.
#include <gtest/gtest.h>
#include <ranges>
#include "tests/unit/core/participant/with_a_peer.hpp"

namespace bezant::test {
namespace {

class ExactLimit : public WithAPeer {
protected:
    /// How many such messages a new peer may send at one moment.
    std::uint64_t allowed(const Message& message) {
        peer = network.stranger(0);
        std::uint64_t count = 0;
        for (says(message); peer->connected && count < 30'000; says(message)) ++count;
        return count;
    }
    /// The score of a new peer after this message; the highest if it is disconnected.
    std::uint32_t score_after(const Message& message) {
        peer = new_peer();
        says(message);
        return peer->connected ? score() : conduct_score_max;
    }

    static constexpr std::uint64_t served_at_genesis = service_slack + service_factor;
    const TransactionIndex unheld = known(payment(0));
};

TEST_F(ExactLimit, OfThingsInARequestAndInItsRefusal) {
    const std::vector most(inventory_per_message_max, unheld);
    EXPECT_EQ(score_after(GetData{.payments = most, .blocks = {}}), 0U);
    EXPECT_EQ(score_after(GetData{.payments = most, .blocks = {genesis_index}}), conduct_score_max);
    EXPECT_EQ(score_after(NotFound{.payments = most, .blocks = {}}), conduct_score_max / 5);
    EXPECT_EQ(score_after(NotFound{.payments = most, .blocks = {genesis_index}}),
              conduct_score_max);
    EXPECT_EQ(last("peer_dropped"), "too_large_message");
}

TEST_F(ExactLimit, OfThingsInAnEncodedRequest) {
    GetData request{.payments = std::vector(inventory_per_message_max, unheld), .blocks = {}};
    const auto decoded = [&] {
        return decode_message(encode_message(request, network.archive()), network.archive());
    };
    EXPECT_EQ(decoded(), Message{request});
    request.blocks.push_back(genesis_index);
    EXPECT_TRUE(std::holds_alternative<Malformed>(decoded()));
}

TEST_F(ExactLimit, OfALocator) {
    const std::vector most(locator_entries_max, genesis_index);
    EXPECT_EQ(score_after(GetHeaders{.locator = most}), 0U);
    EXPECT_EQ(score_after(GetHeaders{.locator = most, .beyond = BlockHash{}}), conduct_score_max);
}

TEST_F(ExactLimit, OfWhatIsServed) {
    EXPECT_EQ(allowed(GetHeaders{.locator = {genesis_index}}), served_at_genesis);
    EXPECT_EQ(allowed(GetData{.payments = {}, .blocks = {genesis_index}}), served_at_genesis);
    EXPECT_EQ(allowed(GetData{.payments = {unheld}, .blocks = {}}), service_slack);
}

TEST_F(ExactLimit, OfServedPaymentsGrowsWithEachAnnouncement) {
    const TransactionIndex held = submit(payment(1));
    network.run_for(seconds(10));
    for (std::uint64_t i = 0; i <= service_slack; ++i)
        says(GetData{.payments = {held}, .blocks = {}});
    EXPECT_TRUE(peer->connected);
    says(GetData{.payments = {held}, .blocks = {}});
    EXPECT_FALSE(peer->connected);
}

TEST_F(ExactLimit, OfCreditIsUsedByRequestsThatBringNothing) {
    const BlockIndex lacked = network.block_on(genesis_index);
    const auto pongs_after = [&](const Message& message) {
        peer = network.stranger(0);
        says(message);
        while (peer->connected) says(Ping{});
        return peer->heard<Pong>().size();
    };
    const std::size_t pongs = pongs_after(GetData{.payments = {unheld}, .blocks = {genesis_index}});
    EXPECT_EQ(pongs_after(GetData{.payments = {unheld}, .blocks = {lacked}}), pongs - 1);
    EXPECT_EQ(pongs_after(GetHeaders{.locator = {genesis_index}}), pongs - 1);
    EXPECT_EQ(pongs_after(Headers{.headers = {network.block_on(lacked)}}), pongs - 1);
}

TEST_F(ExactLimit, OfSilence) {
    peer->answers_pings = false;
    network.run_for(silence_max + network.options().ping_interval - seconds(1));
    EXPECT_TRUE(peer->connected);
    network.run_for(seconds(1));
    EXPECT_FALSE(peer->connected);
}

TEST_F(ExactLimit, OfBlocksThatAParticipantMayLackWithoutCatchingUp) {
    std::vector<BlockIndex> chain = network.chain_on(genesis_index, blocks_behind_max);
    says(Headers{.headers = chain});
    EXPECT_FALSE(network[0].is_catching_up());
    says(Headers{.headers = {network.block_on(chain.back())}});
    EXPECT_TRUE(network[0].is_catching_up());
}

TEST_F(ExactLimit, OfHeadersThatAreAnnouncedAtOnce) {
    const auto chain = network.chain_on(genesis_index, headers_announced_max);
    const auto watcher = new_peer();
    says(Headers{.headers = chain});
    for (const BlockIndex block : chain | std::views::reverse) says(BlockMessage{.block = block});
    EXPECT_EQ(watcher->heard<Headers>(), std::vector{Headers{.headers = chain}});
}

TEST_F(ExactLimit, OfTheHeightOfAPeerThatIsAskedForHeadersBesideTheLeader) {
    const auto is_asked = [&](std::size_t height) {
        return !network.stranger(0, true, Height{static_cast<std::uint32_t>(height)})
                    ->heard<GetHeaders>()
                    .empty();
    };
    EXPECT_TRUE(is_asked(headers_per_message_max + 1));
    EXPECT_TRUE(is_asked(headers_per_message_max));
    network.hang_up(*peer);
    network.run_for(seconds(1));
    EXPECT_FALSE(is_asked(headers_per_message_max + 1));
}

TEST(ExactLimitOfWork, AChainWithTheMinimumIsKept) {
    for (const bool is_archived : {false, true}) {
        TestNetwork::Settings settings;
        TestNetwork model{1};
        settings.options.minimum_work =
            model.archive().blocks()[model.block_on(genesis_index)].work;
        TestNetwork network{1, settings};
        const auto peer = network.stranger(0);
        const Block block = network.unknown_block_on(genesis_index);
        network.says(*peer, is_archived ? Message{Headers{.headers = {network.add(block)}}}
                                        : NewHeaders{.headers = {block.header}});
        EXPECT_EQ(peer->heard<GetData>().size(), 1U);
    }
}

TEST(ExactLimitOfTimes, AnIntervalOfZeroSetsNoTimer) {
    TestNetwork::Settings settings{.proof_of_work = ProofOfWork::searched};
    settings.options.mines = true;
    settings.options.mempool.fee_per_kilobyte_min = Amount{1};
    ParticipantOptions& options = settings.options;
    options.request_timeout = options.ping_interval = options.template_interval =
        options.fee_floor_interval = {};
    TestNetwork network{1, settings};
    EXPECT_TRUE(network.stranger(0)->heard<FeeFloor>().empty());
    EXPECT_FALSE(network.effects(0).transcript.contains("timer "));
}

}  // namespace
}  // namespace bezant::test
