// SPDX-License-Identifier: Apache-2.0
// How a node's wallet pays: choice of coins, idempotency keys, giving up, speeding up and merging.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include "node/kept_pool.hpp"
#include "tests/support/error_of.hpp"
#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {
namespace {

/// A wallet with three coins of 10 BZT.
class WalletPaying : public testing::Test {
protected:
    static std::optional<SendError> error(const NodeWallet::Paid& paid) {
        return paid ? std::nullopt : std::optional{std::get<SendError>(paid.error())};
    }
    std::optional<SendError> error(const SendOrder& order) {
        return error(host.wallet().pay(order));
    }
    [[nodiscard]] SendOrder all() const {
        SendOrder order = host.order_of({});
        order.meaning = keys::AmountMeaning::all;
        return order;
    }
    const Transaction& transaction_of(const TransactionId& id) {
        return host.wallet().scanner().graph().find(id)->transaction;
    }
    /// Expects that the payments in the pool together pay exactly this rate.
    void expect_rate_of_pool(std::uint64_t rate) {
        EXPECT_EQ(host.pool().select(SIZE_MAX).fees, Amount{rate * host.pool().bytes()});
    }

    WalletHost host{{.coins = 3}};
};

TEST_F(WalletPaying, SendsChangeToANewKey) {
    const TransactionId id = host.pay(bezants(3), 3).value();
    const WalletPayment payment = host.item_of(id)->payment;
    EXPECT_EQ(payment.kind, PaymentKind::ours);
    EXPECT_EQ(payment.fee, Amount{3 * encoded_size(transaction_of(id))});
    EXPECT_EQ(payment.counterparts, (std::vector<Output>{{bezants(3), host.stranger().owner}}));
    EXPECT_EQ(host.books().balance().waiting_change, payment.received);
    const PublicKeyHash change = keys::owner_at(WalletHost::all_keys(), keys::change(0));
    EXPECT_EQ(host.books().received_by({change}, 0, false), payment.received);
}

// Each coin allows a chain of the maximum length, in whatever order the coins are used.
TEST_F(WalletPaying, PaysUntilAllChainsAreFull) {
    for (std::size_t i = 0; i < 3 * MempoolLimits{}.ancestors_max; ++i)
        ASSERT_TRUE(host.pay(Amount{10'000})) << i;
    EXPECT_EQ(error(host.order_of(Amount{10'000})), SendError::chain_too_long);
    EXPECT_EQ(host.wallet().decider().planner().payable(all()), Amount{});
    host.mine();
    EXPECT_TRUE(host.pay(Amount{10'000}));
}

TEST_F(WalletPaying, PaysItsWholeBalanceWithItsChange) {
    ASSERT_TRUE(host.pay(bezants(5)));
    const Amount most = host.wallet().decider().planner().payable(all());
    EXPECT_EQ(host.wallet().decider().quote(all())->paid, most);
    EXPECT_EQ(host.wallet().pay(all())->paid, most);
    EXPECT_EQ(host.books().balance(), WalletBalance{});
    EXPECT_EQ(error(all()), SendError::insufficient_funds);
}

TEST_F(WalletPaying, DoesNotSpendAStrangersWaitingPayment) {
    ASSERT_TRUE(host.wallet().pay(all()));
    host.hand_in(host.strangers_payment(0, WalletHost::address(1)));
    EXPECT_EQ(host.books().balance().waiting_incoming, Amount{bezants(1).value - 1'000});
    EXPECT_EQ(error(all()), SendError::insufficient_funds);
}

TEST_F(WalletPaying, TakesTheFeeFromTheAmount) {
    SendOrder order = host.order_of(bezants(5));
    order.meaning = keys::AmountMeaning::spent;
    const Receipt receipt = host.wallet().pay(order).value();
    EXPECT_EQ(Amount{receipt.paid.value + receipt.fee.value}, bezants(5));
    order.outputs.push_back(order.outputs.front());
    EXPECT_EQ(error(order), SendError::out_of_range) << "it is unclear which amount pays the fee";
}

TEST_F(WalletPaying, RefusesInvalidOrders) {
    EXPECT_EQ(error(SendOrder{}), SendError::out_of_range);
    EXPECT_EQ(error(host.order_of(Amount{})), SendError::out_of_range);
    SendOrder too_much = host.order_of(Amount{UINT64_MAX});
    too_much.outputs.push_back({Amount{1}, {}});
    EXPECT_EQ(error(too_much), SendError::out_of_range);
    EXPECT_EQ(error(host.order_of(bezants(100))), SendError::insufficient_funds);
    EXPECT_EQ(host.history().size(), 1U);
}

TEST_F(WalletPaying, PaysOnceForAnIdempotencyKeyEvenAfterTheStoreIsLost) {
    SendOrder order = host.order_of(Amount{10'000});
    order.outputs.push_back({Amount{20'000}, {}});
    order.idempotency_key = "invoice 7";
    const Receipt receipt = host.wallet().pay(order).value();
    host.mine();
    host.lose_store();
    host.restart();
    order.fee.units_per_byte += 1;
    std::ranges::reverse(order.outputs);
    EXPECT_EQ(host.wallet().pay(order).value(), receipt)
        << "the fee and the order of payees do not matter";
    order.outputs.front().amount = Amount{10'001};
    EXPECT_EQ(error(order), SendError::key_of_another);
}

TEST_F(WalletPaying, AKeyAndItsCoinsAreFreeAfterThePaymentWasGivenUp) {
    SendOrder order = all();
    order.idempotency_key = "invoice 7";
    const TransactionId first = host.wallet().pay(order)->payment;
    EXPECT_THAT(host.wallet().abandon(first).error().what, testing::HasSubstr("in a mempool"));
    host.evict(first);
    ASSERT_TRUE(host.wallet().abandon(first));
    host.restart();
    host.unlock();
    EXPECT_EQ(host.pool().size(), 0U);
    const TransactionId second = host.wallet().pay(order).value().payment;
    EXPECT_NE(second, first) << "it has the same coins and outputs, but was not given up";
    host.restart();
    EXPECT_EQ(host.status_of(first), PaymentStatus::abandoned);
    EXPECT_EQ(host.status_of(second), PaymentStatus::waiting);
    EXPECT_EQ(host.wallet().pay(order).value().payment, second);
}

TEST_F(WalletPaying, AChildThatWasGivenUpIsNotSentWhenItsParentIsConfirmed) {
    const TransactionId parent = host.pay(bezants(25)).value();
    const TransactionId child = host.pay(bezants(1)).value();
    host.evict(parent);
    ASSERT_TRUE(host.wallet().abandon(parent));
    host.grow(host.tip(), {transaction_of(parent)}, host.stranger().owner);
    EXPECT_EQ(host.status_of(parent), PaymentStatus::confirmed);
    EXPECT_EQ(host.status_of(child), PaymentStatus::abandoned);
    EXPECT_EQ(host.pool().size(), 0U);
}

TEST_F(WalletPaying, APaymentLeavesThePoolAfterTwoWeeksInSpiteOfRestarts) {
    const TransactionId id = host.pay(bezants(25)).value();
    host.now = host.now + pool_time_max - seconds(1);
    host.restart();
    EXPECT_FALSE(host.wallet().abandon(id));
    host.now = host.now + seconds(1);
    host.grow(host.tip(), {}, host.stranger().owner);
    EXPECT_THAT(host.take_warnings(), testing::ElementsAre(testing::HasSubstr("PAYMENT EXPIRED")));
    host.restart();
    host.unlock();
    EXPECT_EQ(host.pool().size(), 0U);
    EXPECT_EQ(host.books().balance().spendable, Amount{}) << "others may still confirm it";
    EXPECT_THAT(host.wallet().warnings(), testing::ElementsAre(testing::HasSubstr("two weeks")));
    EXPECT_EQ(error(host.order_of(bezants(1))), SendError::change_not_held);
    ASSERT_TRUE(host.wallet().abandon(id));
    EXPECT_TRUE(host.wallet().warnings().empty());
    EXPECT_EQ(host.books().balance().spendable, bezants(30));
}

TEST_F(WalletPaying, ThePoolRemovesOldPaymentsOfStrangersWithTheirChildren) {
    KeptPool kept{host.driver(), {}};
    const Transaction old = host.strangers_payment(0, host.stranger().owner);
    host.hand_in(old);
    kept.expire(Time{});
    host.hand_in(host.passed_on(old, 0, host.stranger().owner));
    const TransactionId young = host.hand_in(host.strangers_payment(1, host.stranger().owner));
    kept.expire(Time{} + pool_time_max - seconds(1));
    EXPECT_EQ(host.pool().size(), 3U);
    kept.expire(Time{} + pool_time_max);
    EXPECT_EQ(host.pool().size(), 1U);
    EXPECT_TRUE(host.pool().find(young));
}

TEST_F(WalletPaying, AChildBringsAPaymentAndItsAncestorsToTheRate) {
    ASSERT_TRUE(host.pay(bezants(25)));
    const TransactionId id = host.pay(bezants(1)).value();
    ASSERT_TRUE(host.wallet().bump(id, {.units_per_byte = 20}));
    expect_rate_of_pool(20);
    EXPECT_EQ(error(host.wallet().bump(id, {.units_per_byte = 20})), SendError::fee_is_enough);
    EXPECT_EQ(error(host.wallet().bump(id, {50, Amount{1'000}})), SendError::fee_too_high);
    ASSERT_TRUE(host.wallet().bump(id, {.units_per_byte = 50}));
    expect_rate_of_pool(50);
    host.mine();
    EXPECT_EQ(error(host.wallet().bump(id, {.units_per_byte = 90})), SendError::not_held);
    EXPECT_EQ(error(host.wallet().bump(host.wallet().pay(all())->payment, {.units_per_byte = 9})),
              SendError::no_coin_to_bump);
}

TEST_F(WalletPaying, AChildDoesNotSpendTheCoinOfAnEvictedPayment) {
    const TransactionId id = host.pay(bezants(25)).value();
    host.evict(host.pay(bezants(1)).value());
    EXPECT_EQ(error(host.wallet().bump(id, {.units_per_byte = 20})), SendError::no_coin_to_bump);
}

TEST_F(WalletPaying, SpeedingUpAnIncomingPaymentDoesNotMakeItTrusted) {
    const test::Spend coin =
        test::coin_of(host.parameters().genesis.transactions.front(), 3, host.stranger());
    const TransactionId id = host.hand_in(test::make_payment(
        std::span{&coin, 1},
        {{Amount{5}, WalletHost::address(1)}, {Amount{bezants(1).value - 5}, {}}},
        host.parameters()));
    const Receipt child = host.wallet().bump(id, {.units_per_byte = 10}).value();
    expect_rate_of_pool(10);
    EXPECT_EQ(transaction_of(child.payment).inputs.size(), 2U) << "5 units do not pay the fee";
    EXPECT_EQ(host.books().spendable(0), bezants(20));
    host.grow(host.tip(), {host.strangers_payment(0, host.stranger().owner)},
              host.stranger().owner);
    EXPECT_EQ(host.status_of(child.payment), PaymentStatus::lost);
    EXPECT_EQ(host.books().spendable(0), bezants(30));
}

TEST_F(WalletPaying, MergesTheSmallCoinsThatAreWorthTheirFee) {
    for (std::uint32_t i = 0; i < 3; ++i)
        host.hand_in(host.strangers_payment(i, WalletHost::address(i)));
    host.hand_in(host.strangers_payment(3, WalletHost::address(3), bezants(1).value - input_bytes));
    host.mine();
    const Receipt receipt = host.wallet().merge(bezants(1), {.units_per_byte = 1}).value();
    EXPECT_EQ(transaction_of(receipt.payment).inputs.size(), 3U);
    EXPECT_EQ(host.books().balance().waiting_change.value,
              3 * (bezants(1).value - 1'000) - receipt.fee.value);
    expect_rate_of_pool(1);
    EXPECT_EQ(error(host.wallet().merge(bezants(1), {.units_per_byte = 1})),
              SendError::nothing_to_merge);
}

TEST_F(WalletPaying, IsLockedAfterTheMachineHasSlept) {
    host.unlock(seconds(300));
    EXPECT_TRUE(host.pay(bezants(1)));
    host.now = host.now + seconds(300);
    EXPECT_EQ(error(host.order_of(bezants(1))), SendError::locked);
    EXPECT_FALSE(host.wallet().locks_at());
    EXPECT_THAT(host.wallet().unlock(keys::secret_of(8).seed(), seconds(1)).error().what,
                testing::HasSubstr("another wallet"));
}

TEST_F(WalletPaying, AWatchOnlyWalletPreparesPaymentsToSignElsewhere) {
    host.restart(keys::watch_only(host.file()));
    EXPECT_EQ(error(all()), SendError::locked);
    const auto payment = host.wallet().prepare(all()).value();
    EXPECT_EQ(host.books().balance().spendable, bezants(30));
    const Transaction done =
        keys::sign(payment, WalletHost::all_keys(), host.parameters().genesis_hash)->transaction;
    host.hand_in(done);
    EXPECT_EQ(host.books().balance().spendable, Amount{}) << "now the coins are reserved";
    host.restart();
    EXPECT_EQ(host.waiting(), std::vector{done});
}

TEST(WalletPayingIntoAFullPool, ARefusedPaymentIsNeverSent) {
    WalletHost host{{.participant = {.mempool = {.bytes_max = 400}}}};
    host.hand_in(host.strangers_payment(0, {}, 100'000));
    host.hand_in(host.strangers_payment(1, {}, 100'000));
    EXPECT_FALSE(host.pay(bezants(1)));
    host.mine();
    host.restart();
    EXPECT_EQ(host.pool().size(), 0U);
    EXPECT_EQ(host.books().balance().spendable, bezants(10));
}

TEST_F(WalletPaying, AnIdempotencyKeyFitsOneOrderInAnyOrderOfItsPayees) {
    SendOrder order = host.order_of(bezants(1));
    order.outputs.push_back({bezants(2), {}});
    order.idempotency_key = "one";
    const TransactionId paid = host.wallet().pay(order).value().payment;
    std::ranges::reverse(order.outputs);
    EXPECT_EQ(host.wallet().pay(order).value().payment, paid);
    order.outputs.pop_back();
    EXPECT_EQ(error(order), SendError::key_of_another);
    order.idempotency_key = "two";
    EXPECT_NE(host.wallet().pay(order).value().payment, paid);
    order.meaning = keys::AmountMeaning::spent;
    EXPECT_EQ(error(order), SendError::key_of_another);
}

TEST_F(WalletPaying, PutsChangeAtAnyPosition) {
    std::set<bool> is_first;
    for (int i = 0; i < 12; ++i) {
        const auto payment = host.wallet().prepare(host.order_of(bezants(1))).value();
        is_first.insert(payment.transaction.outputs.front().owner != host.stranger().owner);
    }
    EXPECT_EQ(is_first.size(), 2U);
    EXPECT_EQ(error_of(host.wallet().prepare(host.order_of(bezants(31)))),
              SendError::insufficient_funds);
}

TEST_F(WalletPaying, SaysWhyAPaymentCannotBeGivenUp) {
    const auto why = [&](const TransactionId& id) {
        return error_of(host.wallet().abandon(id)).value_or(Error{}).what;
    };
    EXPECT_TRUE(why({}).contains("no payment of this id"));
    const TransactionId confirmed = host.pay(bezants(1)).value();
    host.mine();
    EXPECT_TRUE(why(confirmed).contains("is confirmed"));
    const TransactionId old = host.pay(bezants(1)).value();
    EXPECT_TRUE(why(old).contains("waits for a block"));
    host.now = host.now + pool_time_max;
    EXPECT_EQ(why(old), "");
    EXPECT_FALSE(host.pool().find(old));
    EXPECT_TRUE(why(old).contains("abandoned already"));
}

TEST_F(WalletPaying, PaysItselfUpToTheMaximumFee) {
    const FeeOrder absurd{.units_per_byte = UINT64_MAX / 2};
    const TransactionId slow = host.hand_in(host.strangers_payment(0, WalletHost::address(1), 0));
    EXPECT_EQ(error(host.wallet().bump(slow, absurd)), SendError::fee_too_high);
    EXPECT_EQ(error(host.wallet().merge(bezants(10), absurd)), SendError::fee_too_high);
    EXPECT_EQ(error(host.wallet().bump(slow, {keys::units_per_byte_max, Amount{UINT64_MAX}})),
              SendError::insufficient_funds);
    const Amount fee{2 * encoded_size_of_transaction(1, 1)};
    EXPECT_EQ(error(host.wallet().bump(slow, {1, Amount{fee.value - 1}})), SendError::fee_too_high);
    EXPECT_EQ(host.wallet().bump(slow, {1, fee}).value().fee, fee);
}

TEST_F(WalletPaying, MergesTwoCoinsUnlessTheFeeLeavesDust) {
    for (const std::uint32_t coin : {0U, 1U})
        host.hand_in(
            host.strangers_payment(coin, WalletHost::address(1), bezants(1).value - 1'400));
    host.mine();
    EXPECT_EQ(error(host.wallet().merge(bezants(1), {10})), SendError::fee_above_amount);
    EXPECT_TRUE(host.wallet().merge(bezants(1), {1}));
}

TEST_F(WalletPaying, SpeedsUpWithTheLargestOwnCoinOfAPayment) {
    SendOrder order = host.order_of({});
    order.outputs = {{bezants(1), WalletHost::address(1)},
                     {bezants(7), WalletHost::address(2)},
                     {bezants(1), WalletHost::address(3)}};
    const TransactionId slow = host.wallet().pay(order).value().payment;
    const TransactionId child = host.wallet().bump(slow, {20}).value().payment;
    EXPECT_EQ(host.item_of(child)->payment.sent, bezants(7));
}

TEST_F(WalletPaying, RefusesAWalletWithoutKeysAndSaysThatAWatchingOneHasNoSecret) {
    keys::WalletFile file = host.words();
    file.secret.reset();
    EXPECT_TRUE(error_of(unsealed_seed(file, "")).value().what.contains("only watches"));
    file.keys = {};
    EXPECT_TRUE(error_of(host.try_restart(file)).value().what.contains("no key to receive with"));
    EXPECT_TRUE(
        error_of(read_wallet_file(host.path() + "x")).value().advice.contains("wallet create"));
}

TEST_F(WalletPaying, ForgetsItsSecretWithoutAnotherCall) {
    const NodeWallet& wallet = host.wallet();
    host.unlock(microseconds(1'000));
    const auto end = std::chrono::steady_clock::now() + test::patience;
    while (wallet.keyring().is_unlocked() && std::chrono::steady_clock::now() < end) host.run();
    EXPECT_FALSE(wallet.locks_at());
}

}  // namespace
}  // namespace bezant::node
