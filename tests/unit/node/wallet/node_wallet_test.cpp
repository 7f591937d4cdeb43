// SPDX-License-Identifier: Apache-2.0
// What a node's wallet shows and reports when the chain changes, and which coins it finds.
#include "node/wallet/node_wallet.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/ledger/address.hpp"
#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class NodeWalletOnAChain : public testing::Test {
protected:
    void pay_reward_to(std::uint32_t index) {
        host.grow(host.tip(), {}, WalletHost::address(index));
    }
    [[nodiscard]] Transaction deposit(std::uint32_t coin) const {
        return host.strangers_payment(coin, WalletHost::address(1));
    }
    [[nodiscard]] Transaction rival(std::uint32_t coin) const {
        return host.strangers_payment(coin, {});
    }

    WalletHost host{{}};
};

// After a restart the pool accepts only 25 payments of a chain of thirty.
TEST_F(NodeWalletOnAChain, SubmitsALongChainOfPaymentsWhenThePoolHasRoom) {
    for (int i = 0; i < 30; ++i) {
        if (i == 20) host.mine();
        ASSERT_TRUE(host.pay(Amount{1'000'000}));
    }
    host.replace(1);
    host.restart();
    host.unlock();
    EXPECT_EQ(host.pool().size(), 25U);
    EXPECT_FALSE(host.pay(Amount{1'000'000}));
    host.mine();
    EXPECT_EQ(host.pool().size(), 5U);
    host.mine();
    EXPECT_EQ(host.books().balance(), host.confirmed_balance());
    EXPECT_EQ(host.history().size(), 31U) << "a refused payment does not exist";
}

TEST_F(NodeWalletOnAChain, ReportsAnAttemptedDoubleSpend) {
    host.hand_in(deposit(0));
    host.hand_in(rival(0));
    EXPECT_THAT(host.take_warnings(),
                ElementsAre(testing::AllOf(HasSubstr("ATTEMPTED DOUBLE SPEND: "),
                                           HasSubstr("which pays you 0.99999 BZT from " +
                                                     address_of(host.stranger().owner, "tbzt")))));
    host.hand_in(rival(1));
    host.hand_in(host.strangers_payment(1, host.stranger().owner));
    EXPECT_THAT(host.take_warnings(), IsEmpty()) << "this one is between strangers";
}

TEST_F(NodeWalletOnAChain, ADepositOnAStrangersWaitingPaymentSurvivesARestartAndDiesWithIt) {
    const Transaction parent = host.strangers_payment(0, host.stranger().owner);
    host.hand_in(parent);
    const TransactionId id = host.hand_in(host.passed_on(parent, 0, WalletHost::address(1)));
    host.restart();
    EXPECT_EQ(host.status_of(id), PaymentStatus::waiting);
    EXPECT_EQ(host.pool().size(), 2U);
    host.restart_without_wallet();
    host.grow(host.tip(), {rival(0)}, {});
    host.restart();
    EXPECT_EQ(host.item_of(id)->rivals, std::vector{transaction_id(rival(0))});
    EXPECT_THAT(host.take_warnings(), ElementsAre(HasSubstr("PAYMENT LOST: ")));
    host.restart();
    EXPECT_THAT(host.take_warnings(), IsEmpty()) << "the owner is told once";
}

TEST_F(NodeWalletOnAChain, APaymentWaitsAgainWhenItsRivalHasLeftTheChain) {
    const Transaction elsewhere = host.paid_elsewhere(host.books().unspent().front());
    const TransactionId id = host.pay(bezants(1)).value();
    host.grow(host.tip(), {elsewhere}, {});
    EXPECT_EQ(host.status_of(id), PaymentStatus::lost);
    host.replace(1);
    EXPECT_EQ(host.status_of(id), PaymentStatus::waiting);
    EXPECT_THAT(host.take_warnings(), testing::Contains(HasSubstr("PAYMENT IS BACK: ")));
    EXPECT_EQ(host.books().balance(), WalletBalance{}) << "the mempool has the rival";
}

TEST_F(NodeWalletOnAChain, IncomeFromAVanishedRewardIsLostAndFreesTheOtherCoins) {
    const Transaction reward = host.branches().block(host.mine()).transactions.front();
    host.mine();
    const Transaction step = host.passed_on(reward, 0, host.stranger().owner);
    host.hand_in(step);
    const TransactionId income = host.hand_in(host.passed_on(step, 0, WalletHost::address(1)));
    host.mine();
    const TransactionId spending =
        host.pay(Amount{host.books().spendable(1).value - 10'000}).value();
    BlockHash tip = host.parameters().genesis_hash;
    for (int i = 0; i < 4; ++i) tip = host.grow(tip, {}, {});
    EXPECT_EQ(host.status_of(income), PaymentStatus::lost);
    EXPECT_EQ(host.item_of(spending)->rivals, std::vector{transaction_id(reward)});
    EXPECT_THAT(host.take_warnings(),
                ElementsAre(HasSubstr("PAYMENT LOST"), HasSubstr("PAYMENT LOST")));
    EXPECT_EQ(host.books().spendable(0), bezants(10));
}

TEST_F(NodeWalletOnAChain, IncomeDoesNotCountIfItsAncestorHasGoneWithTheStore) {
    const Transaction parent = host.strangers_payment(0, host.stranger().owner);
    const Transaction income = host.passed_on(parent, 0, WalletHost::address(1));
    host.grow(host.tip(), {parent, income}, {});
    host.lose_store();
    host.restart();
    host.grow(host.tip(), {rival(0)}, {});
    EXPECT_TRUE(host.item_of(transaction_id(income)).value().is_undone);
    EXPECT_EQ(host.books().balance(), host.confirmed_balance());
}

TEST_F(NodeWalletOnAChain, IncomeWhoseAncestorHasGoneDoesNotWaitInSilence) {
    const Transaction parent = host.strangers_payment(0, host.stranger().owner);
    const Transaction income = host.passed_on(parent, 0, WalletHost::address(1));
    host.grow(host.tip(), {parent, income}, {});
    host.lose_store();
    host.restart();
    host.grow(host.tip(), {}, {});
    ASSERT_EQ(host.wallet().stuck().size(), 1U);
    EXPECT_EQ(host.wallet().stuck().at(transaction_id(income)).kind, Obstacle::Kind::missing_coin);
    host.grow(host.tip(), {parent}, {});
    EXPECT_TRUE(host.wallet().stuck().empty());
}

TEST_F(NodeWalletOnAChain, SeesADepositWhoseBlockWasUndoneBeforeItWasRead) {
    host.is_lazy = true;
    host.grow(host.tip(), {deposit(0)}, {});
    host.replace(1);
    EXPECT_EQ(host.status_of(transaction_id(deposit(0))), PaymentStatus::waiting);
}

TEST_F(NodeWalletOnAChain, APaymentThatWasGivenUpWaitsOnlyWhileThePoolHasIt) {
    const TransactionId id = host.hand_in(deposit(0));
    host.evict(id);
    ASSERT_TRUE(host.wallet().abandon(id));
    host.hand_in(deposit(0));
    EXPECT_EQ(host.status_of(id), PaymentStatus::waiting);
    host.evict(id);
    EXPECT_EQ(host.status_of(id), PaymentStatus::abandoned);
}

TEST_F(NodeWalletOnAChain, ALostPaymentKeepsItsPlaceAndIsNewsOnlyUntilItsRivalIsKnown) {
    const TransactionId lost = host.hand_in(deposit(0));
    host.grow(host.tip(), {rival(0)}, {});
    const TransactionId later = host.hand_in(deposit(1));
    host.mine();
    EXPECT_THAT(host.history(), ElementsAre(later, lost, testing::_));
    EXPECT_EQ(host.books().since(Height{0}).size(), 2U);
    EXPECT_EQ(host.books().since(Height{1}).size(), 1U);
    ASSERT_TRUE(host.wallet().abandon(lost));
    EXPECT_TRUE(host.item_of(lost)->is_impossible);
}

TEST_F(NodeWalletOnAChain, NothingIsLostOrSentWhileTheNodeDownloadsALostStore) {
    host.hand_in(deposit(0));
    host.mine();
    pay_reward_to(2);
    host.mine();
    ASSERT_TRUE(host.pay(Amount{host.books().spendable(1).value - 10'000}));
    host.mine();
    const WalletBalance balance = host.books().balance();
    const std::vector<const Block*> chain = host.lose_store();
    host.notices.clear();
    host.restart();
    for (const Block* block : chain) {
        EXPECT_THAT(host.wallet().warnings(),
                    ElementsAre(testing::HasSubstr("a chain with more work")));
        EXPECT_EQ(host.books().spendable(1), Amount{}) << "later blocks spend these coins";
        EXPECT_EQ(host.pool().size(), 0U);
        host.take(*block);
    }
    EXPECT_EQ(host.books().balance(), balance);
    EXPECT_THAT(host.wallet().warnings(), IsEmpty());
    EXPECT_THAT(host.notices, IsEmpty());
}

TEST_F(NodeWalletOnAChain, ReportsAnIncompleteBalanceWhileKeysAreMissing) {
    host.lose_database();
    host.restart(host.words());
    pay_reward_to(90);
    EXPECT_THAT(host.wallet().warnings(), IsEmpty());
    pay_reward_to(110);
    pay_reward_to(200);
    EXPECT_THAT(host.wallet().warnings(), ElementsAre(testing::HasSubstr("unlock it")));
    EXPECT_NE(host.books().balance(), host.confirmed_balance());
    host.restart(keys::watch_only(host.words()));
    EXPECT_THAT(host.wallet().warnings(), ElementsAre(testing::HasSubstr("export it again")));
    host.restart(host.words());
    host.unlock();
    pay_reward_to(220);
    EXPECT_EQ(host.books().balance(), host.confirmed_balance());
    host.restart(host.words());
    EXPECT_THAT(host.wallet().warnings(), IsEmpty()) << "the database has the keys";
    EXPECT_EQ(host.books().balance(), host.confirmed_balance());
}

TEST_F(NodeWalletOnAChain, ReadsTheChainAgainWhenTheGapLimitInItsFileIsRaised) {
    host.wallet().lock();
    pay_reward_to(390);
    pay_reward_to(850);
    host.unlock();
    host.mine();
    EXPECT_NE(host.books().balance(), host.confirmed_balance());
    keys::WalletFile file = host.file();
    file.gap_limit = 500;
    ASSERT_TRUE(system::write_private_file(host.path(), encoded(file)));
    EXPECT_EQ(host.books().balance(), host.confirmed_balance());
}

TEST_F(NodeWalletOnAChain, AKnownPaymentCountsForAKeyThatIsDerivedLater) {
    host.wallet().lock();
    const test::Spend coin =
        test::coin_of(host.parameters().genesis.transactions.front(), 1, host.stranger());
    host.hand_in(test::make_payment(
        std::span{&coin, 1},
        {{Amount{7}, WalletHost::address(200)}, {Amount{5}, WalletHost::address(110)}},
        host.parameters()));
    host.mine();
    host.unlock();
    EXPECT_EQ(host.books().received_by({WalletHost::address(200)}, 1, false), Amount{7});
    EXPECT_EQ(host.books().balance(), host.confirmed_balance());
}

TEST(NodeWallet, ReadsTheChainInPortionsAndOnlyOnce) {
    WalletHost host{{.limits = {.portion_blocks = 2}}};
    host.restart_without_wallet();
    for (int i = 0; i < 9; ++i) host.mine();
    host.is_lazy = true;
    host.restart();
    EXPECT_THAT(host.wallet().warnings(), ElementsAre(testing::HasSubstr("still being read")));
    EXPECT_THAT(host.wallet().warnings(NodeWallet::Warnings::own),
                ElementsAre(testing::HasSubstr("still being read")));
    EXPECT_EQ(host.wallet().decider().quote(host.order_of(bezants(1))).error(),
              SendError::scanning);
    while (host.wallet().state() == WalletState::scanning) continue;
    host.restart();
    EXPECT_NE(host.wallet().scanner().state(), WalletState::scanning);
}

TEST(NodeWallet, KeepsOnlySoManyWaitingPaymentsOfOthers) {
    WalletHost host{{.limits = {.waiting_bytes = 3 * encoded_size_of_transaction(1, 1)}}};
    for (std::uint32_t coin = 0; coin < 5; ++coin)
        host.hand_in(host.strangers_payment(coin, WalletHost::address(1)));
    EXPECT_EQ(host.history().size(), 1U + 3);
    EXPECT_TRUE(host.pay(bezants(1))) << "its own payments need no room";
    host.mine();
    EXPECT_EQ(host.history().size(), 1U + 6) << "all confirmed payments are known";
    EXPECT_EQ(host.status_of(host.hand_in(host.strangers_payment(5, WalletHost::address(1)))),
              PaymentStatus::waiting);
}

// A node answered with a payment that only SQLite's unsynced log had. It then lost power, and paid
// the invoice again.
TEST_F(NodeWalletOnAChain, AStartPutsWhatTheLastProcessWroteOnTheDisk) {
    const auto path = database_beside(host.path());
    const auto keeps_the_log = WalletDatabase::open(path, host.path()).value();
    const TransactionId payment = host.pay(bezants(1)).value();
    host.restart();
    const std::string without_log = host.path() + ".copy";
    std::filesystem::copy(path, without_log);
    EXPECT_TRUE(WalletDatabase::open(without_log, host.path())->read()->graph.find(payment));
}

TEST(PaymentGraph, DoesNotDependOnTheOrderOrRepetitionOfFacts) {
    Random random{1};
    std::vector<PaymentFacts> all;
    for (int i = 0; i < 60; ++i) {
        Transaction transaction;
        transaction.inputs.push_back({.previous = {{}, static_cast<std::uint32_t>(random.below(4))},
                                      .public_key = {},
                                      .signature = {}});
        transaction.inputs.front().signature.bytes[0] = static_cast<Byte>(random.below(3));
        const Height height{static_cast<std::uint32_t>(random.below(5))};
        all.push_back(facts_of(transaction, {{Amount{random.below(2)}, {}}}, height,
                               Time{static_cast<std::int64_t>(random.below(99))}));
        all.back().sightings.insert(
            {.height = height, .block = {{static_cast<Byte>(height.value)}}});
        all.back().is_abandoned = random.chance(1, 30);
    }
    PaymentGraph first;
    for (const PaymentFacts& facts : all) first.add(facts);
    for (int round = 0; round < 20; ++round) {
        for (PaymentFacts& facts : all) std::swap(facts, all[random.below(all.size())]);
        PaymentGraph other;
        for (const PaymentFacts& facts : all) other.add(facts);
        for (const PaymentFacts& facts : all) EXPECT_EQ(other.add(facts), nullptr);
        EXPECT_TRUE(std::ranges::is_permutation(first.all(), other.all()));
        EXPECT_TRUE(std::ranges::equal(first.seen({}, Height{5}), other.seen({}, Height{5}),
                                       [](const auto& left, const auto& right) {
                                           return left.height == right.height &&
                                                  *left.payment == *right.payment;
                                       }));
    }
}

}  // namespace
}  // namespace bezant::node
