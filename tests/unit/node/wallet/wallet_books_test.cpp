// SPDX-License-Identifier: Apache-2.0
// The answers of a wallet's books that depend on the number of confirmations.
#include "wallet/books/wallet_books.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <vector>

#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {
namespace {

/// The wallet has 40 BZT from the genesis block. Each of two later blocks has a deposit for `shop`
/// and for `other`, and a reward for `shop`, of which only the first is mature. A third deposit for
/// `shop` waits.
class BooksOfTwoBlocks : public testing::Test {
protected:
    BooksOfTwoBlocks() {
        for (const std::uint32_t coin : {0U, 2U}) {
            const BlockHash block = host.grow(
                host.tip(),
                {host.strangers_payment(coin, shop), host.strangers_payment(coin + 1, other)},
                shop);
            rewards.push_back(host.branches().block(block).transactions.front());
        }
        waiting = host.hand_in(host.strangers_payment(4, shop));
    }
    [[nodiscard]] std::uint64_t reward(std::size_t index) const {
        return rewards[index].outputs.front().amount.value;
    }

    WalletHost host{{.coins = 4}};
    const PublicKeyHash shop = WalletHost::address(1);
    const PublicKeyHash other = WalletHost::address(2);
    const std::uint64_t deposit = bezants(1).value - 1'000;
    std::vector<Transaction> rewards;
    TransactionId waiting;
};

TEST_F(BooksOfTwoBlocks, CountWhatAnAddressReceivedWithEnoughConfirmations) {
    const WalletBooks& books = host.books();
    EXPECT_EQ(books.received_by({shop}, 0, true).value, 3 * deposit + reward(0) + reward(1));
    EXPECT_EQ(books.received_by({shop}, 1, true).value, 2 * deposit + reward(0) + reward(1));
    EXPECT_EQ(books.received_by({shop}, 1, false).value, 2 * deposit + reward(0));
    EXPECT_EQ(books.received_by({shop}, 2, true).value, deposit + reward(0));
    EXPECT_EQ(books.received_by({shop}, 2, false).value, deposit + reward(0));
    EXPECT_EQ(books.received_by({shop}, 3, true), Amount{});
    EXPECT_EQ(books.received_by({other}, 0, false).value, 2 * deposit);
    EXPECT_EQ(books.received_by({other}, 2, false).value, deposit);
}

TEST_F(BooksOfTwoBlocks, CountAsSpendableWhatHasEnoughConfirmationsAndChangeOnlyWithNone) {
    const std::uint64_t all = bezants(40).value + 4 * deposit + reward(0);
    EXPECT_EQ(host.books().spendable(1).value, all);
    EXPECT_EQ(host.books().spendable(2).value, all - 2 * deposit);
    EXPECT_EQ(host.books().spendable(3), bezants(40));
    EXPECT_EQ(host.books().spendable(4), Amount{});

    const Receipt paid = host.wallet().pay(host.order_of(bezants(5))).value();
    const WalletBooks& books = host.books();
    EXPECT_EQ(books.spendable(0).value, all - bezants(5).value - paid.fee.value);
    EXPECT_EQ(books.spendable(1), books.balance().spendable);
    EXPECT_LT(books.spendable(1), books.spendable(0));
}

TEST_F(BooksOfTwoBlocks, ListCoinsByOutpointAndOnlyTheLatestRewardAsImmature) {
    const std::vector<UnspentCoin> coins = host.books().unspent();
    EXPECT_EQ(coins.size(), 11U);
    EXPECT_TRUE(std::ranges::is_sorted(coins, {}, &UnspentCoin::outpoint));
    for (const UnspentCoin& coin : coins)
        EXPECT_EQ(coin.is_mature, coin.outpoint.transaction != transaction_id(rewards[1]));
}

TEST_F(BooksOfTwoBlocks, SayWhoPaidWhatAndHowOftenItIsConfirmed) {
    const HistoryItem mined = host.item_of(transaction_id(rewards[0])).value();
    EXPECT_EQ(mined.confirmations, 2U);
    EXPECT_EQ(mined.payment.kind, PaymentKind::coinbase);

    const WalletPayment income = host.item_of(waiting).value().payment;
    EXPECT_EQ(income.kind, PaymentKind::others);
    EXPECT_EQ(income.received.value, deposit);
    EXPECT_THAT(income.counterparts,
                testing::ElementsAre(Output{bezants(1), host.stranger().owner}));

    const Receipt paid = host.wallet().pay(host.order_of(bezants(5))).value();
    const WalletPayment own = host.item_of(paid.payment).value().payment;
    EXPECT_EQ(own.kind, PaymentKind::ours);
    EXPECT_EQ(own.fee, paid.fee);
    EXPECT_THAT(own.counterparts, testing::ElementsAre(Output{bezants(5), host.stranger().owner}));
}

TEST_F(BooksOfTwoBlocks, ForgetTheRewardAndThePlacesOfABlockThatWasReplaced) {
    host.replace(1);
    EXPECT_EQ(host.books().balance().immature, Amount{});
    EXPECT_EQ(host.books().received_by({shop}, 1, false).value, deposit + reward(0));
    EXPECT_EQ(host.history().size(), 8U) << "each payment is listed once";
}

}  // namespace
}  // namespace bezant::node
