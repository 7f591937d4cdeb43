// SPDX-License-Identifier: Apache-2.0
// What the user of a participant can order beside payments.
#include <gtest/gtest.h>
#include "tests/unit/core/participant/with_a_peer.hpp"

namespace bezant::test {
namespace {

using Operator = WithAPeer;

TEST_F(Operator, SetsABlockAsideAndTheRivalIsFetched) {
    const BlockIndex first = network.mine(0);
    network.mine(0);
    const BlockIndex rival = network.block_on(genesis_index);
    says(Headers{.headers = {rival}});
    ASSERT_TRUE(peer->heard<GetData>().empty());
    network.happen(0, BlockSetAside{.block = first});
    EXPECT_EQ(network.effects(0).of_kind("tip_moved").back().fact, genesis_index.value);
    EXPECT_EQ(peer->heard<GetData>(), (std::vector{GetData{.payments = {}, .blocks = {rival}}}));
    network.happen(0, BlockSetAside{.block = first, .is_aside = false});
    EXPECT_EQ(network[0].chain().height(), Height{2});
}

TEST_F(Operator, SetsOnlyConnectedBlocksAfterGenesisAside) {
    const auto chain = network.chain_on(genesis_index, 2);
    says(Headers{.headers = {chain[0]}});
    for (const BlockIndex block : {genesis_index, chain[0], chain[1]})
        network.happen(0, BlockSetAside{.block = block});
    EXPECT_TRUE(network[0].chain().blocks_set_aside().empty());
}

TEST_F(Operator, GetsAnotherBlockThanTheOneSetAside) {
    const Block same = network[0].next_block(network.now());
    const BlockIndex first = network.mine(0);
    network.happen(0, BlockSetAside{.block = first});
    const Block next = network[0].next_block(network.now());
    EXPECT_NE(next.header.merkle_root, same.header.merkle_root);
    EXPECT_EQ(next.header.merkle_root, merkle_root(next));
}

TEST_F(Operator, SetsTheTimeAndAnEarlyHeaderIsRequestedAgain) {
    const BlockIndex early = network.add(early_block(100));
    says(Headers{.headers = {early}});
    EXPECT_EQ(last("data_refused"), "time_too_late");
    network.happen(0, LedgerTimeSet{network.now() + seconds(100)});
    EXPECT_EQ(peer->heard<GetHeaders>().size(), 1U);
    says(Headers{.headers = {early}});
    EXPECT_TRUE(network[0].chain().has_header(early));
}

TEST_F(Operator, ExpiresAPaymentAndItsCoinsAreFree) {
    const Balance before = network[0].balance();
    const std::size_t coins = network[0].wallet().coin_count();
    EXPECT_EQ(coins, 10U);
    network.pay(0, other.owner, Amount{5'000});
    network.happen(0, PaymentExpired{network[0].mempool().payments().at(0)});
    EXPECT_EQ(network[0].wallet().coin_count(), coins);
    EXPECT_EQ(network[0].spendable(bezants(100)), before.spendable);
    EXPECT_EQ(network[0].spendable(bezants(1)), bezants(1));
}

TEST_F(Operator, SubmitsABlockOnAParentThatOnlyTheArchiveHas) {
    const Block block = network.unknown_block_on(network.block_on(genesis_index));
    Block lost = block;
    lost.header.previous = {};
    for (const Block& each : {block, lost}) {
        network.happen(0, BlockSubmitted{Boxed{each}});
        EXPECT_EQ(last("submission_refused"), "unknown_parent");
    }
}

TEST(OperatorOfAMiner, GetsANewJobForANewTimeAndNoneForTheSameSwitch) {
    TestNetwork network{1, {.proof_of_work = ProofOfWork::searched}};
    const auto& job = network.effects(0).job;
    for (const bool on : {true, true, false, true}) network.happen(0, MiningSwitched{on});
    const std::uint64_t second = job.value().job;
    network.run_for(network.options().template_interval);
    EXPECT_EQ(job.value().job, second + 1);
    network.happen(0, MiningSwitched{true});
    EXPECT_EQ(job.value().job, second + 1);
    network.happen(0, LedgerTimeSet{network.now() + seconds(500)});
    EXPECT_EQ(job.value().header.time, unix_seconds(network.now()) + 500);
}

}  // namespace
}  // namespace bezant::test
