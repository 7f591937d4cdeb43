// SPDX-License-Identifier: Apache-2.0
// A payment that repeats a failed one is never confirmed together with it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/kept_pool.hpp"
#include "tests/support/error_of.hpp"
#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {
namespace {

class PayingAgain : public testing::Test {
protected:
    static SendOrder order_for(Byte payee, Amount amount, const std::string& key = {}) {
        return {
            .outputs = {{amount, {{payee}}}}, .fee = {.units_per_byte = 1}, .idempotency_key = key};
    }
    static Transaction pay(WalletHost& host, const SendOrder& order) {
        const TransactionId id = host.wallet().pay(order).value().payment;
        return host.wallet().scanner().graph().find(id)->transaction;
    }
};

TEST_F(PayingAgain, IsNotAdvisedWhileTheNodeMissesItsPeers) {
    WalletHost host{{}};
    pay(host, order_for(1, bezants(1)));
    host.now = host.now + pool_time_max;
    host.expects_peers = true;
    host.restart();
    EXPECT_THAT(host.take_warnings(), testing::IsEmpty());
    EXPECT_TRUE(host.wallet().stuck().empty());
    EXPECT_FALSE(host.wallet().knows_its_addresses());
    host.expects_peers = false;
    host.wallet().watch();
    host.run();
    EXPECT_EQ(host.wallet().stuck().size(), 1U) << "the advice needs no new block";
}

TEST_F(PayingAgain, IsRefusedAcrossRestartsIfTheKeyWasLost) {
    WalletHost host{{}};
    const TransactionId id = transaction_id(pay(host, order_for(1, bezants(1), "dues")));
    host.mine();
    host.lose_database();
    host.restart();
    host.restart();
    host.unlock();
    EXPECT_EQ(std::get<SendError>(host.wallet().pay(order_for(1, bezants(1), "dues")).error()),
              SendError::may_be_paid);
    EXPECT_TRUE(host.wallet().pay(order_for(2, bezants(1), "rent")));
    EXPECT_TRUE(host.wallet().pay(order_for(1, bezants(1), "random-1")));
    EXPECT_TRUE(host.wallet().set_label({LabelKind::payment, id.bytes}, "May"));
    EXPECT_TRUE(host.wallet().pay(order_for(1, bezants(1), "June")));
}

TEST_F(PayingAgain, WaitsWhileAShallowReorganisationCouldBringTheLostPaymentBack) {
    WalletHost host{{.coins = 0}};
    host.grow(host.tip(), {host.strangers_payment(0, WalletHost::address(1))}, {});
    const SendOrder order = order_for(1, Amount{5'000});
    pay(host, order);
    host.replace(
        1, {host.strangers_payment(0, {}), host.strangers_payment(1, WalletHost::address(2))});
    EXPECT_EQ(std::get<SendError>(error_of(host.wallet().pay(order)).value()),
              SendError::cannot_exclude);
}

}  // namespace
}  // namespace bezant::node
