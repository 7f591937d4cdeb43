// SPDX-License-Identifier: Apache-2.0
// Which compact blocks are requested and completed, and from what.
#include <gtest/gtest.h>

#include <vector>

#include "core/participant/limits.hpp"
#include "tests/unit/core/participant/blocks/compact_relay.hpp"

namespace bezant::test {
namespace {

class CompactArrival : public CompactRelay {
protected:
    /// The block in compact form, as it is decoded if its header is unknown.
    NewCompactBlock with_header(BlockIndex block) {
        CompactBlock outline = compact(block);
        outline.block = no_block;
        return {.header = Boxed{network.archive().blocks()[block].header}, .outline = outline};
    }

    PartialBlock partial_of(const CompactBlock& message) {
        return {network.archive().blocks()[message.block].header, message};
    }
};

TEST_F(CompactArrival, WithANewHeaderIsTakenOnlyFromAPreferredSender) {
    const auto preferred = sender();
    const auto other = reader();
    const BlockIndex block = block_of({held_payment(0)});
    network.says(*other, with_header(block));
    EXPECT_FALSE(network[0].chain().has_header(block));
    network.says(*preferred, with_header(block));
    EXPECT_EQ(network.tip(0), block);
}

TEST_F(CompactArrival, OfARivalOfTheTipIsCompletedWithoutARequest) {
    const auto preferred = sender();
    const BlockIndex rival = network.block_on(genesis_index);
    network.says(*preferred, compact(rival));
    EXPECT_TRUE(network[0].chain().has_body(rival));
}

TEST_F(CompactArrival, IsNotRequestedAgainWhileTheWholeBlockIsAwaited) {
    const BlockIndex block = block_of({unknown_payment(0)});
    const auto peer = reader();
    tells(*peer, block);
    CompactBlock collides = compact(block);
    collides.short_ids[0] =
        partial_of(collides).short_ids().of(full_transaction_id(held_payment(1)));
    peer->inbox.clear();
    network.says(*peer, collides);
    EXPECT_EQ(peer->heard<GetData>().size(), 1U);
    EXPECT_TRUE(peer->heard<GetCompactBlock>().empty());
}

TEST_F(CompactArrival, IsNotCheckedAgainIfTheWholeBlockCameFirst) {
    const Transaction payment = unknown_payment(0);
    const auto slow = sender();
    const BlockIndex block = block_of({payment});
    slow->inbox.clear();
    network.says(*slow, compact(block));
    EXPECT_EQ(slow->inbox.size(), 1U) << "only the missing payment is requested";
    gives_whole(*reader(), block);
    ASSERT_EQ(network.tip(0), block);
    const auto checked = network.effects(0).charged.bytes;
    network.says(*slow, MissingTransactions{.block = block, .transactions = {payment}});
    EXPECT_EQ(network.effects(0).charged.bytes, checked);
    EXPECT_EQ(network[0].score_of(slow->seen_as), 0U);
}

TEST_F(CompactArrival, IsNotCompletedFromAReplacedBlockThatIsTooDeep) {
    const Transaction payment = held_payment(0);
    const auto peer = reader();
    const auto rivals = network.chain_on(genesis_index, replaced_blocks_max + 1);
    for (std::size_t i = 0; i < rivals.size(); ++i) network.mine(0);
    network.says(*peer, Headers{.headers = rivals});
    for (const BlockIndex rival : rivals) gives_whole(*peer, rival);
    const BlockIndex block = network.block_on(rivals.back(), {payment});
    tells(*peer, block);
    network.says(*peer, compact(block));
    const GetMissingTransactions request{.block = block, .positions = {1}};
    EXPECT_EQ(peer->heard<GetMissingTransactions>(), std::vector{request});
}

TEST_F(CompactArrival, IsRequestedForTheTwoHighestBlocksOnly) {
    const auto chain = network.chain_on(genesis_index, 3);
    const auto visitor = reader();
    network.says(*visitor, Headers{.headers = chain});
    network.hang_up(*visitor);
    network.run_for(seconds(1));
    const auto peer = reader();
    tells(*peer, chain[0]);
    EXPECT_TRUE(peer->heard<GetCompactBlock>().empty());
    gives_whole(*peer, chain[0]);
    tells(*peer, chain[1]);
    EXPECT_EQ(peer->heard<GetCompactBlock>(), std::vector{GetCompactBlock{.block = chain[1]}});
}

TEST_F(CompactArrival, MayHaveAPaymentPrefilledBetweenOthers) {
    CompactBlock message =
        compact(block_of({unknown_payment(0), unknown_payment(1), unknown_payment(2)}));
    message.short_ids.erase(message.short_ids.begin() + 1);
    message.prefilled.push_back({.position = 2, .transaction = unknown_payment(1)});
    EXPECT_EQ(partial_of(message).missing(), (std::vector<std::uint32_t>{1, 3}));
}

TEST_F(CompactArrival, HasNoGuessLeftOnceTwoPaymentsFitItsOnlySlot) {
    const CompactBlock message = compact(block_of({unknown_payment(0)}));
    PartialBlock partial = partial_of(message);
    partial.offer(TransactionIndex{1}, message.short_ids[0]);
    EXPECT_TRUE(partial.has_guesses());
    partial.offer(TransactionIndex{2}, message.short_ids[0]);
    EXPECT_FALSE(partial.has_guesses());
}

}  // namespace
}  // namespace bezant::test
