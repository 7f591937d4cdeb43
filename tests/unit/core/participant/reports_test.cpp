// SPDX-License-Identifier: Apache-2.0
// What a participant tells its driver and its observers.
#include <gtest/gtest.h>
#include "core/participant/blocks/compact_block.hpp"
#include "core/participant/messages/message_facts.hpp"
#include "tests/unit/core/participant/with_a_peer.hpp"

namespace bezant::test {
namespace {

using Reports = WithAPeer;

TEST_F(Reports, AHeaderWithoutAParentInEveryForm) {
    const Block block = network.unknown_block_on(network.block_on(genesis_index));
    for (const Message& message : {Message{NewHeaders{.headers = {block.header}}},
                                   Message{NewBlock{.block = Boxed{block}}}}) {
        network.effects(0).notices.clear();
        peer = new_peer();
        says(message);
        EXPECT_EQ(last("data_refused"), "unknown_parent");
        EXPECT_EQ(peer->heard<GetHeaders>().size(), 1U);
    }
}

TEST_F(Reports, AnInvalidBlockThatWaitedForItsParent) {
    const BlockIndex parent = network.block_on(genesis_index);
    const BlockIndex greedy = network.block_on(parent, {}, Amount{1});
    says(Headers{.headers = {parent, greedy}});
    says(BlockMessage{.block = greedy});
    says(BlockMessage{.block = parent});
    EXPECT_EQ(network.effects(0).of_kind("block_refused").at(0).fact, greedy.value);
}

TEST_F(Reports, AnOrphanThatItsParentOrABlockShowsToBeInvalid) {
    for (const std::size_t coin : {0U, 1U}) {
        network.effects(0).notices.clear();
        const Transaction parent = payment(coin);
        Transaction child = network.payment_of(coin_of(parent, 0, other), self.owner);
        child.inputs[0].signature.bytes[0] ^= 1U;
        bring(child);
        coin == 0 ? void(bring(parent))
                  : says(BlockMessage{.block = network.block_on(genesis_index, {parent})});
        EXPECT_EQ(last("data_refused"), "bad_signature");
    }
}

TEST_F(Reports, WhetherADoubleSpendPaysUs) {
    const Transaction parent = payment(0);
    submit(parent);
    const auto pays_us_after_paying = [&](const Person& payee) {
        submit(network.payment_of(coin_of(parent, 0, other), payee.owner));
        const auto attempts = network.effects(0).of_kind("double_spend");
        return !attempts.empty() && attempts.back().pays_us;
    };
    pays_us_after_paying(TestNetwork::person(1));
    EXPECT_FALSE(pays_us_after_paying(TestNetwork::person(2)));
    EXPECT_TRUE(pays_us_after_paying(self));
}

TEST_F(Reports, TheWorkOfEachThingThatIsChecked) {
    Verification& charged = network.effects(0).charged;
    const auto expect_charged = [&](std::uint32_t signatures, std::size_t bytes) {
        EXPECT_EQ(charged.signatures, signatures);
        EXPECT_EQ(charged.bytes, bytes);
        charged = {};
    };
    Transaction forged = payment(0);
    const std::size_t bytes = encoded_size(forged);
    submit(payment(1));
    expect_charged(1, bytes);
    forged.inputs[0].signature.bytes[0] ^= 1U;
    submit(forged);
    expect_charged(1, bytes);
    forged.inputs[0].public_key = other.public_key;
    submit(forged);
    expect_charged(0, bytes);
    says(Headers{.headers = {network.block_on(genesis_index)}});
    expect_charged(0, header_bytes);
    const BlockIndex mined = network.mine(0);
    expect_charged(1, header_bytes + network.archive().body_bytes(mined));
}

TEST_F(Reports, WhichPaymentsAreAwaited) {
    const TransactionIndex index = known(payment(0));
    says(Inventory{.payments = {index}});
    EXPECT_TRUE(network[0].is_awaited(index, peer->seen_as));
    EXPECT_FALSE(network[0].is_awaited(index, PeerId{99}));
}

TEST(MessageFacts, AreAllThatItNamesByIndex) {
    const TransactionIndex payment{7};
    const BlockIndex block{9};
    const auto held_by = [&](const Message& message) {
        HeldFacts held;
        hold_facts(message, held);
        return std::pair{held.holds(payment), held.holds(block)};
    };
    EXPECT_EQ(held_by(GetData{{payment}, {block}}), std::pair(true, true));
    EXPECT_EQ(held_by(NotFound{{payment}, {block}}), std::pair(true, true));
    EXPECT_EQ(held_by(Inventory{{payment}}), std::pair(true, false));
    EXPECT_EQ(held_by(PaymentMessage{payment}), std::pair(true, false));
    for (const Message& message : std::vector<Message>{
             BlockMessage{block}, CompactBlock{block, 0, {}, {}}, GetCompactBlock{block},
             GetMissingTransactions{block, {}}, MissingTransactions{block, {}}})
        EXPECT_EQ(held_by(message), std::pair(false, true)) << name_of(message);
}

TEST_F(Reports, WhichRuleADamagedMessageBreaks) {
    const BlockIndex block = network.block_on(genesis_index);
    for (const Message& message :
         std::vector<Message>{PaymentMessage{known(payment(0))}, Headers{{block}},
                              BlockMessage{block}, make_compact_block(network.archive(), block, 1),
                              MissingTransactions{block, {payment(0)}}}) {
        Bytes bytes = encode_message(message, network.archive());
        bytes.push_back(0);
        EXPECT_TRUE(std::get<Malformed>(decode_message(bytes, network.archive())).rejection)
            << name_of(message);
    }
}

TEST_F(Reports, NoPaymentOfADamagedMessageToTheArchive) {
    TestNetwork sender{1};
    const TransactionIndex index = sender.archive().add_transaction(payment(0));
    for (const Message& message : {Message{Inventory{{index}}}, Message{GetData{{index}, {}}}}) {
        Bytes bytes = encode_message(message, sender.archive());
        bytes.push_back(0);
        (void)decode_message(bytes, network.archive());
        EXPECT_EQ(network.archive().transactions().unknown_count(), 0U);
    }
}

}  // namespace
}  // namespace bezant::test
