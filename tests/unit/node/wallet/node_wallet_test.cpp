// SPDX-License-Identifier: Apache-2.0
// The wallet of a running node: which payments it resubmits, which coins it finds by itself, and
// what it reports.
#include "node/wallet/node_wallet.hpp"

#include <gtest/gtest.h>

#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {
namespace {

PublicKeyHash address_at(std::uint32_t index) {
    return keys::owner_at(WalletHost::all_keys(), keys::receiving(index));
}

std::optional<PaymentStatus> status_of(const WalletHost& host, const TransactionId& payment) {
    for (const HistoryItem& item : host.live().history(SIZE_MAX))
        if (item.payment.id == payment) return item.status;
    return std::nullopt;
}

/// Returns the number of payments that the wallet has made, in any state.
std::size_t payments_made(const WalletHost& host) {
    const std::vector<HistoryItem> all = host.live().history(SIZE_MAX);
    return static_cast<std::size_t>(std::ranges::count_if(
        all, [](const HistoryItem& item) { return item.payment.kind == PaymentKind::ours; }));
}

/// A chain of thirty payments, each of which spends the change of the one before. The node restarts
/// with a pool that accepts only 25 of them.
class LongChainOfPayments : public testing::Test {
protected:
    LongChainOfPayments() {
        for (int i = 0; i < 20; ++i) pay();
        host.mine();
        for (int i = 0; i < 10; ++i) pay();
        host.replace(1);
        EXPECT_EQ(host.pool().size(), 30U)
            << "payments of undone blocks return to the pool, however long their chain";
        host.restart();
        host.unlock();
        EXPECT_EQ(host.pool().size(), 25U);
    }
    void pay() { EXPECT_TRUE(host.pay(Amount{1'000'000})); }

    WalletHost host{{}};
};

TEST_F(LongChainOfPayments, IsResubmittedWhenThePoolHasRoom) {
    host.mine();
    EXPECT_EQ(host.pool().size(), 5U);
    pay();
    host.mine();
    EXPECT_EQ(host.pool().size(), 0U);
    EXPECT_EQ(host.live().balance(), host.confirmed_balance());
    EXPECT_EQ(payments_made(host), 31U);
}

TEST_F(LongChainOfPayments, IsNotExtendedOutsideThePool) {
    for (const UnspentCoin& coin : host.live().unspent()) EXPECT_FALSE(coin.is_usable());
    EXPECT_FALSE(host.pay(Amount{1'000'000}));
    for (int i = 0; i < 3; ++i) host.mine();
    EXPECT_EQ(payments_made(host), 30U) << "a refused payment does not exist";
    EXPECT_EQ(host.confirmed_balance(), host.live().balance());
}

TEST(NodeWallet, RescansWhenABlockUsesUnwatchedKeys) {
    WalletHost host{{}};
    host.grow(host.tip(), {}, address_at(110));
    EXPECT_TRUE(host.live().is_complete());
    host.grow(host.tip(), {}, address_at(220));
    host.grow(host.tip(), {}, address_at(0));
    EXPECT_TRUE(host.live().is_complete());
    EXPECT_EQ(host.live().balance(), host.confirmed_balance());
}

TEST(NodeWallet, ReportsAnIncompleteBalanceWhileKeysAreMissing) {
    WalletHost host{{}};
    host.restart(host.words());
    host.grow(host.tip(), {}, address_at(90));
    EXPECT_FALSE(host.live().shortfall());
    host.grow(host.tip(), {}, address_at(110));
    host.grow(host.tip(), {}, address_at(200));
    EXPECT_EQ(host.live().shortfall(), Shortfall::keys_locked);
    EXPECT_NE(host.live().balance(), host.confirmed_balance());
    host.restart(keys::watch_only(host.words()));
    EXPECT_EQ(host.live().shortfall(), Shortfall::keys_unknown);
    host.restart(host.words());
    host.unlock();
    EXPECT_FALSE(host.live().shortfall());
    host.grow(host.tip(), {}, address_at(220));
    EXPECT_EQ(host.live().balance(), host.confirmed_balance());
    host.restart();
    EXPECT_FALSE(host.live().shortfall()) << "the keys are in the file";
    EXPECT_EQ(host.live().balance(), host.confirmed_balance());
    for (const Shortfall each :
         {Shortfall::blocks_unread, Shortfall::keys_locked, Shortfall::keys_unknown})
        EXPECT_TRUE(to_text(each).starts_with("there may be more money: "));
}

/// The wallet pays with a coinbase and its only other coin.
class PaymentOfACoinbase : public testing::Test {
protected:
    PaymentOfACoinbase() {
        host.grow(host.tip(), {}, address_at(1));
        host.mine();
        host.mine();
        const Amount all = host.live().balance().spendable;
        payment = host.pay(Amount{all.value - 10'000}).value();
        EXPECT_EQ(host.live().balance().spendable, Amount{});
    }
    void expect_lost() {
        EXPECT_TRUE(host.live().is_complete());
        EXPECT_EQ(status_of(host, payment), PaymentStatus::lost);
        EXPECT_TRUE(host.live().to_submit().empty());
        EXPECT_EQ(host.live().balance().spendable, bezants(10))
            << "the other coin is spendable again";
    }

    WalletHost host{{}};
    TransactionId payment;
};

TEST_F(PaymentOfACoinbase, StaysLostAfterARescan) {
    host.replace(3);
    expect_lost();
    host.grow(host.tip(), {}, address_at(110));  // new keys must be derived, and their coins found
    expect_lost();
    host.restart(host.words());
    expect_lost();
}

TEST_F(PaymentOfACoinbase, IsLostIfTheCoinbaseWasUndoneWithoutTheWallet) {
    host.restart_without_wallet();
    host.replace(3);
    host.restart();
    expect_lost();
}

}  // namespace
}  // namespace bezant::node
