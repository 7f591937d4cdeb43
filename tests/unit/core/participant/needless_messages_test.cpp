// SPDX-License-Identifier: Apache-2.0
// A participant sends, requests and keeps nothing that it can do without.
#include <gtest/gtest.h>
#include <cstring>
#include "tests/unit/core/participant/with_a_peer.hpp"

namespace bezant::test {
namespace {

using NothingNeedless = WithAPeer;

TEST_F(NothingNeedless, IsSentToTheSenderOfAPayment) {
    bring(payment(0));
    network.run_for(seconds(60));
    EXPECT_EQ(peer->inbox.size(), 1U) << "only the request";
}

TEST_F(NothingNeedless, IsSentToTheSenderOfAnOrphanOrOfAnUnrequestedBlock) {
    const Transaction parent = payment(0);
    bring(network.payment_of(coin_of(parent, 0, other), self.owner));
    const std::vector submitted{submit(parent)};
    network.run_for(seconds(60));
    EXPECT_EQ(peer->heard<Inventory>(), std::vector{Inventory{submitted}});
    says(BlockMessage{.block = network.block_on(genesis_index)});
    EXPECT_TRUE(peer->heard<Headers>().empty());
}

TEST_F(NothingNeedless, IsAnnouncedAgainAfterItWasAnnouncedOrRequested) {
    const BlockIndex first = network.mine(0);
    const auto asker = new_peer();
    network.says(*asker, GetHeaders{.locator = {genesis_index}});
    const BlockIndex second = network.mine(0);
    for (const auto& each : {peer, asker})
        EXPECT_EQ(each->heard<Headers>(), (std::vector{Headers{{first}}, Headers{{second}}}));
}

TEST_F(NothingNeedless, IsSentOfHeadersThatThePeerIsAboutToCheck) {
    const BlockIndex first = network.mine(0);
    const BlockIndex second = network.mine(0);
    says(GetHeaders{.locator = {genesis_index}, .beyond = network.archive().blocks()[first].hash});
    EXPECT_EQ(peer->heard<Headers>().back(), Headers{{second}});
}

TEST_F(NothingNeedless, IsSentAfterARequestForABlockThatWeLack) {
    const BlockIndex lacked = network.block_on(genesis_index, {payment(0)});
    says(GetCompactBlock{lacked});
    says(GetMissingTransactions{lacked, {1}});
    EXPECT_TRUE(peer->inbox.empty());
}

TEST_F(NothingNeedless, IsRequestedTwiceOfHeaders) {
    const BlockIndex unconnected = network.block_on(network.block_on(genesis_index));
    for (int i = 0; i < 2; ++i) says(Headers{{unconnected}});
    EXPECT_EQ(peer->heard<GetHeaders>().size(), 1U);
}

TEST_F(NothingNeedless, IsTakenOfWhatWasNotRequested) {
    const Transaction unasked = payment(0);
    says(NewPayment{.payment = Boxed{unasked}, .full_id = full_transaction_id(unasked)});
    EXPECT_EQ(score(), conduct_score_max / 5);
    EXPECT_FALSE(network.archive().transactions().find(full_transaction_id(unasked)));

    for (int i = 0; i < 2; ++i) network.mine(0);
    const Block weak = network.unknown_block_on(genesis_index);
    says(NewBlock{.block = Boxed{weak}});
    EXPECT_FALSE(network.archive().has_body(
        network.archive().blocks().find(block_hash(weak.header)).value()));
}

TEST_F(NothingNeedless, IsAwaitedOfABlockThatThePeerLacks) {
    const BlockIndex block = network.block_on(genesis_index);
    says(Headers{{block}});
    says(NotFound{.payments = {}, .blocks = {block}});
    says(BlockMessage{block});
    network.run_for(network.options().request_timeout * 2);
    EXPECT_TRUE(peer->heard<Ping>().empty());
    EXPECT_EQ(score(), conduct_score_max / 2);
}

TEST(NothingNeedlessOfBodies, IsKeptWithoutRoomToWait) {
    TestNetwork::Settings settings;
    settings.options.waiting_body_bytes_max = 100;
    TestNetwork network{1, settings};
    const auto peer = network.stranger(0);
    const BlockIndex parent = network.block_on(genesis_index);
    const Block child = network.unknown_block_on(parent);
    const BlockIndex index = network.archive().add_header(child.header).value();
    network.says(*peer, Headers{{parent, index}});
    network.says(*peer, NewBlock{.block = Boxed{child}});
    EXPECT_FALSE(network.archive().has_body(index));
    EXPECT_EQ(peer->heard<GetData>().back().blocks, std::vector{index});
}

TEST_F(NothingNeedless, IsRequestedAtOnceOfPaymentsOfUnknownSize) {
    std::vector<TransactionIndex> names;
    for (int i = 0; i < 300; ++i)
        names.push_back(
            network.archive().name_transaction({sha256(as_bytes(std::to_string(i))).bytes}));
    const TransactionIndex small = known(payment(0));
    names.insert(names.begin(), small);
    says(Inventory{names});
    const std::size_t longest = network.archive().parameters().transaction_bytes_max;
    EXPECT_EQ(peer->heard<GetData>().at(0).payments.size(),
              1 + payment_bytes_in_flight_max / longest);
    says(PaymentMessage{small});
    EXPECT_FALSE(peer->heard<GetData>().at(1).payments.empty()) << "an answer makes room for more";
}

TEST_F(NothingNeedless, IsRememberedOfIdsThatNobodySends) {
    Archive& archive = network.archive();
    const auto name = [&](std::size_t number) {
        FullTransactionId id;
        std::memcpy(id.data(), &number, sizeof(number));
        return archive.name_transaction(id);
    };
    says(Inventory{{name(0)}});
    for (std::size_t i = 1; i < unknown_payments_min - 1; ++i) name(mix_bits(i));
    network[0].forget_buried();
    EXPECT_EQ(archive.transactions().unknown_count(), unknown_payments_min - 1);
    name(1);
    network[0].forget_buried();
    EXPECT_EQ(archive.transactions().unknown_count(), 1U) << "the requested one stays";
}

}  // namespace
}  // namespace bezant::test
