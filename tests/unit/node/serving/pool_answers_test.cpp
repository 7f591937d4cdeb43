// SPDX-License-Identifier: Apache-2.0
// What a server tells of its mempool, when it tells it, and what it takes into it.
#include <gmock/gmock.h>

#include <cstring>

#include "node/serving/news_watch.hpp"
#include "node/serving/pool_index.hpp"
#include "tests/unit/node/serving/served_node.hpp"

namespace bezant::test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class PoolAnswers : public ServedNode {
protected:
    PoolAnswers() { start(); }

    std::vector<Transaction> waiting_for(const Person& person) {
        return ask<light::Status>(light::GetStatus{{tip()}, {person.owner}, {}}).waiting;
    }
    /// Asks for news, and returns when the request waits.
    WalletCall& await_news(const Person& person) {
        std::vector<TransactionId> ids;
        for (const Transaction& each : waiting_for(person)) ids.push_back(transaction_id(each));
        const std::size_t before = server->counts().waiting;
        WalletCall& call = send(light::GetStatus{
            {tip(), block_at(0)}, {person.owner}, {{tip().hash, light::digest_of(ids)}}});
        EXPECT_TRUE(run_until(loop, [&] { return server->counts().waiting > before; }));
        return call;
    }
    /// A request that ends by its time limit has had no news.
    light::Status news_of(const WalletCall& call) {
        const auto start = std::chrono::steady_clock::now();
        light::Reply reply = reply_of(call);
        EXPECT_LT(node::passed(std::chrono::steady_clock::now() - start), seconds(15));
        return std::get<light::Status>(std::move(reply));
    }
    std::string rule_against(const Transaction& payment) {
        return ask<light::Refusal>(light::Submit{payment}).rule;
    }
};

TEST_F(PoolAnswers, ANewPaymentWakesOnlyItsOwnersAndABlockWakesAll) {
    const WalletCall& of_ben = await_news(ben);
    const WalletCall& of_cy = await_news(cy);
    const std::uint64_t turns = server->counts().answered;
    const Transaction payment = payment_to(ben.owner);
    hand_in(payment);
    EXPECT_THAT(news_of(of_ben).waiting, ElementsAre(payment));
    EXPECT_EQ(server->counts().answered, turns + 1);
    EXPECT_EQ(server->counts().waiting, 1);

    mine_block();
    EXPECT_EQ(news_of(of_cy).tip, tip());
    EXPECT_THAT(waiting_for(ben), IsEmpty());
}

TEST_F(PoolAnswers, APaymentThatLeavesOrReturnsIsNews) {
    const Transaction payment = payment_to(ben.owner);
    hand_in(payment);
    mine_block();
    const WalletCall& before = await_news(ben);
    node->handle(BlockSetAside{chain().tip()});
    const light::Status status = news_of(before);
    EXPECT_THAT(status.waiting, ElementsAre(payment));
    EXPECT_EQ(status.shared, 1);

    const WalletCall& after = await_news(ben);
    node->handle(PaymentExpired{pool().find(transaction_id(payment)).value()});
    EXPECT_THAT(news_of(after).waiting, IsEmpty());
}

TEST_F(PoolAnswers, AWalletThatHangsUpLeavesNothingBehind) {
    await_news(ben).hang_up();
    EXPECT_TRUE(run_until(loop, [&] { return server->counts().connections == 0; }));
    EXPECT_EQ(server->counts().waiting, 0);
    EXPECT_EQ(server->counts().answered, 2);
}

TEST_F(PoolAnswers, DustDisplacesNeitherOwnPaymentsNorLargerOnes) {
    const Transaction old = payment_to(ben.owner);
    hand_in(old);
    mine_block();
    for (std::size_t i = 0; i < light::waiting_max + 10; ++i)
        hand_in(payment_to(ben.owner, Amount{1}));
    const Spend coin = coin_of(old, 0, ben);
    const Transaction own = make_payment({&coin, 1}, {{Amount{5}, cy.owner}}, options.parameters);
    const Transaction larger = payment_to(ben.owner, Amount{2});
    hand_in(own);
    hand_in(larger);
    const std::vector<Transaction> waiting = waiting_for(ben);
    ASSERT_EQ(waiting.size(), light::waiting_max);
    EXPECT_THAT(std::span{waiting}.last(2), ElementsAre(own, larger));
    await_news(ben);  // the choice is the same again
}

TEST_F(PoolAnswers, LargePaymentsFillAtMostHalfOfAReply) {
    for (int i = 0; i < 7; ++i) {
        const Spend coin = coin_of(options.parameters.genesis.transactions.front(), spent++, ada);
        hand_in(make_payment({&coin, 1}, std::vector(2'200, Output{Amount{9}, ben.owner}),
                             options.parameters));
    }
    EXPECT_EQ(waiting_for(ben).size(), 5);
}

TEST_F(PoolAnswers, TheIndexForgetsPaymentsThatNobodyAsksFor) {
    serving::PoolIndex index{pool(), node->archive()};
    EXPECT_THAT(index.find({}), IsEmpty());
    for (int i = 0; i < 200; ++i) {
        const Transaction payment = payment_to(ben.owner);
        hand_in(payment);
        index.add(pool().find(transaction_id(payment)).value());
        if (i % 10 == 9) mine_block();
    }
    EXPECT_LT(index.size(), 60);
}

TEST_F(PoolAnswers, APaymentIsAcceptedWhenItIsNewHeldOrConfirmed) {
    const Transaction payment = payment_to(ben.owner);
    ask<light::Accepted>(light::Submit{payment});
    ask<light::Accepted>(light::Submit{payment});
    EXPECT_EQ(pool().size(), 1);
    mine_block();
    hand_in(spending(coin_of(payment, 0, ben), cy.owner, Amount{5}));
    mine_block();
    start();  // its coins are no longer in memory
    ask<light::Accepted>(light::Submit{payment});
    EXPECT_EQ(pool().size(), 0);
}

TEST_F(PoolAnswers, OnlySmallRequestsMayWaitBeyondTheLimitOfOwners) {
    serving::NewsWatch watch{loop.get_executor(), *node};
    std::vector<PublicKeyHash> owners(250'000);
    for (std::size_t i = 0; i < owners.size(); ++i)
        std::memcpy(owners[i].bytes.data(), &i, sizeof(i));
    const serving::NewsWatch::Waiter most{watch, std::span{owners}.subspan(1'000), {}, {}};
    {
        const serving::NewsWatch::Waiter rest{watch, std::span{owners}.first(1'000), {}, {}};
        EXPECT_TRUE(watch.has_room(125));
        EXPECT_FALSE(watch.has_room(126));
    }
    EXPECT_TRUE(watch.has_room(1'000));
    EXPECT_FALSE(watch.has_room(1'001));
}

TEST_F(PoolAnswers, ARefusedPaymentIsNotTakenLater) {
    const Transaction parent = payment_to(ben.owner);
    Transaction forged = parent;
    forged.inputs.front().signature.bytes[3] ^= 1U;
    EXPECT_EQ(rule_against(forged), "bad_signature");
    EXPECT_EQ(rule_against(spending(coin_of(parent, 0, ben), cy.owner, Amount{5})),
              "missing_parents");
    EXPECT_NE(rule_against(make_coinbase(Height{1}, ben, {{Amount{5}, ben.owner}})), "");
    ask<light::Accepted>(light::Submit{parent});
    --spent;
    EXPECT_EQ(rule_against(payment_to(cy.owner)), "conflict");
    EXPECT_EQ(pool().size(), 1);
}

TEST_F(PoolAnswers, WhatCannotBeAnsweredIsRefusedWithItsReason) {
    using enum light::Refusal::Why;
    const auto why = [&](const Bytes& body) {
        return std::get<light::Refusal>(reply_of(send(body))).why;
    };
    EXPECT_EQ(why(encoded(light::Request{{}, light::GetHeaders{tip(), 1}})), other_network);
    EXPECT_EQ(why({}), malformed);
    EXPECT_EQ(why({1, 2, 3}), malformed);
    EXPECT_EQ(why({2, 2, 3}), unknown_version);
    EXPECT_EQ(ask<light::Refusal>(light::GetStatus{}).why, not_on_chain);
    EXPECT_EQ(ask<light::Refusal>(light::GetHeaders{{Height{9}, {}}, 1}).why, not_on_chain);
}

}  // namespace
}  // namespace bezant::test
