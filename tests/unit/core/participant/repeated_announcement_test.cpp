// SPDX-License-Identifier: Apache-2.0
// A node announces payments again that wait long, since a peer may have refused or dropped them.
#include <gtest/gtest.h>

#include "core/participant/limits.hpp"
#include "tests/support/test_network.hpp"

namespace bezant::test {
namespace {

class RepeatedAnnouncement : public testing::Test {
protected:
    TransactionIndex submit(std::size_t coin) {
        const auto payment =
            network.archive().add_transaction(network.payment(0, coin, network.person(9).owner));
        network.happen(0, PaymentSubmitted{payment});
        return payment;
    }
    /// The payments that the peer hears of until the next ping timer has fired.
    std::vector<TransactionIndex> heard_in_an_interval() {
        peer->inbox.clear();
        network.run_for(network.options().ping_interval);
        std::vector<TransactionIndex> all;
        for (const Inventory& inventory : peer->heard<Inventory>())
            all.insert(all.end(), inventory.payments.begin(), inventory.payments.end());
        return all;
    }
    void SetUp() override {
        network.says(*peer, Headers{});
        network.run_for(seconds(1));
    }

    TestNetwork network{1, {.coins_each = 3'900}};
    std::shared_ptr<Stranger> peer = network.stranger(0);
};

TEST_F(RepeatedAnnouncement, APeerThatRefusedAPaymentHearsOfItAgainUntilItIsConfirmed) {
    const std::vector payment{submit(0)};
    EXPECT_EQ(heard_in_an_interval(), payment) << "a young payment is announced once";
    EXPECT_EQ(heard_in_an_interval(), payment);
    EXPECT_EQ(heard_in_an_interval(), payment);
    network.mine(0);
    EXPECT_TRUE(heard_in_an_interval().empty());
}

TEST_F(RepeatedAnnouncement, ALongQueueIsRepeatedInTurnsOfOneMessage) {
    std::vector<TransactionIndex> all;
    for (std::size_t coin = 0; coin < 1'200; ++coin) all.push_back(submit(coin));
    EXPECT_EQ(heard_in_an_interval(), all);
    const auto middle = all.begin() + inventory_per_message_max;
    EXPECT_EQ(heard_in_an_interval(), std::vector(all.begin(), middle));
    EXPECT_EQ(heard_in_an_interval(), std::vector(middle, all.end()));
    EXPECT_EQ(heard_in_an_interval(), std::vector(all.begin(), middle));
}

TEST_F(RepeatedAnnouncement, LargePaymentsAreRepeatedInTurnsOfFewerBytes) {
    const std::vector outputs(2'000, Output{Amount{1'000}, network.person(9).owner});
    std::vector<TransactionIndex> all;
    for (std::size_t coin = 0; coin < 8; ++coin) {
        all.push_back(network.archive().add_transaction(make_payment(
            std::array{network.coin(0, coin)}, outputs, network.archive().parameters())));
        network.happen(0, PaymentSubmitted{all.back()});
    }
    EXPECT_EQ(heard_in_an_interval(), all);
    const std::size_t fitting = 500'000 / encoded_size_of_transaction(1, outputs.size());
    EXPECT_EQ(heard_in_an_interval().size(), fitting + 1);
}

TEST_F(RepeatedAnnouncement, AnEmptyPoolSendsNoInventory) {
    heard_in_an_interval();
    EXPECT_TRUE(peer->heard<Inventory>().empty());
}

TEST_F(RepeatedAnnouncement, NewPaymentsDoNotPutOffTheNextRound) {
    std::size_t coin = 0;
    const TransactionIndex oldest = submit(coin++);
    std::ptrdiff_t times = 0;
    for (int interval = 0; interval < 4; ++interval) {
        for (int i = 0; i < (interval == 0 ? 1'100 : 900); ++i) submit(coin++);
        times += std::ranges::count(heard_in_an_interval(), oldest);
    }
    EXPECT_EQ(times, 3);
}

TEST_F(RepeatedAnnouncement, NothingIsRepeatedBelowThePeersFeeFloor) {
    const std::vector payment{submit(0)};
    EXPECT_EQ(heard_in_an_interval(), payment);
    network.says(*peer, FeeFloor{.fee_per_kilobyte = bezants(1)});
    EXPECT_TRUE(heard_in_an_interval().empty());
}

TEST_F(RepeatedAnnouncement, APaymentThatWasBelowTheFloorIsSentOnceItIsAnnounced) {
    network.says(*peer, FeeFloor{.fee_per_kilobyte = bezants(1)});
    const std::vector payment{submit(0)};
    EXPECT_TRUE(heard_in_an_interval().empty());
    network.says(*peer, FeeFloor{.fee_per_kilobyte = Amount{1}});
    EXPECT_EQ(heard_in_an_interval(), payment);
    network.says(*peer, GetData{.payments = payment, .blocks = {}});
    EXPECT_EQ(peer->heard<PaymentMessage>().size(), 1U);
}

TEST_F(RepeatedAnnouncement, AnOrphanThatThePoolDroppedIsFetchedAgain) {
    const Person owner = TestNetwork::person(0);
    const Transaction parent = network.payment(0, 0, owner.owner);
    const auto bring = [&](const Transaction& payment) {
        const auto index = network.archive().add_transaction(payment);
        network.says(*peer, Inventory{.payments = {index}});
        network.says(*peer, PaymentMessage{.payment = index});
        return index;
    };
    bring(network.payment_of(coin_of(parent, 0, owner), network.person(8).owner));
    const auto child =
        bring(network.payment_of(coin_of(parent, 0, owner), network.person(9).owner));
    ASSERT_TRUE(network[0].mempool().is_orphan(child));
    bring(parent);
    ASSERT_FALSE(network[0].mempool().is_orphan(child) || network[0].mempool().contains(child));
    peer->inbox.clear();
    network.says(*peer, Inventory{.payments = {child}});
    EXPECT_EQ(peer->heard<GetData>().size(), 1U);
}

}  // namespace
}  // namespace bezant::test
