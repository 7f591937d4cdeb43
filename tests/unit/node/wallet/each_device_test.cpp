// SPDX-License-Identifier: Apache-2.0
// Faults that one kind of wallet has had, tried on all.
#include <gmock/gmock.h>

#include "tests/support/error_of.hpp"
#include "tests/unit/node/wallet/devices.hpp"

namespace bezant::node {
namespace {

struct EachDevice : testing::TestWithParam<Owner::Kind> {
    /// Each order comes after a restart, and so by the other source for a file that changes.
    TransactionId pay(const SendOrder& order) {
        owner.restart();
        return owner.pay(order).value();
    }
    void expect_refused(const SendOrder& order, std::string_view why) {
        owner.restart();
        EXPECT_THAT(error_of(owner.pay(order)).value_or("paid"),
                    testing::HasSubstr(std::string{why}));
    }
    std::string status_of(const TransactionId& id) { return owner.shown().statuses.at(id); }
    Transaction spend_first_coin() const {
        return host.paid_elsewhere(
            {{transaction_id(host.parameters().genesis.transactions.front()), 0},
             {bezants(10), WalletHost::address(0)}});
    }

    Owner owner{GetParam(), 1};
    WalletHost& host = owner.host;
    const SendOrder dues = Owner::order(1, Amount{5'000}, "dues");
};

TEST_P(EachDevice, AKeyPaysOnceAndOnlyForItsOrder) {
    const TransactionId first = pay(dues);
    EXPECT_EQ(pay(dues), first);
    host.mine();
    EXPECT_EQ(pay(dues), first);
    expect_refused(Owner::order(1, bezants(2), "dues"), "use a new key");
    for (const char* month : {"May", "June"})
        EXPECT_NE(pay(Owner::order(1, Amount{5'000}, month)), first);
}

TEST_P(EachDevice, DustDependsOnTheNetworkAndReservesNoCoin) {
    expect_refused(Owner::order(1, Amount{keys::dust_limit(2).value - 1}), "dust");
    EXPECT_EQ(owner.shown().own, "10.00");
    SendOrder urgent = Owner::order(1, keys::dust_limit(2));
    urgent.fee.units_per_byte = 50;
    EXPECT_EQ(status_of(pay(urgent)), "waiting");
}

TEST_P(EachDevice, ARepeatWaitsWhileAnotherPaymentWithoutChangeHasItsCoin) {
    ASSERT_TRUE(owner.abandon(pay(dues)));
    host.hand_in(spend_first_coin());
    host.grow(host.tip(), {host.strangers_payment(0, WalletHost::address(1))}, {});
    for (int block = 0; block < 6; ++block) {
        expect_refused(dues, "could still be confirmed");
        host.mine();
    }
    EXPECT_EQ(status_of(pay(dues)), "waiting");
}

TEST_P(EachDevice, TheKeyOfALostPaymentIsNotAnsweredWithItsReceipt) {
    const TransactionId first = pay(dues);
    for (int i = 0; i < 6; ++i)
        host.grow(host.tip(),
                  {spend_first_coin(), host.strangers_payment(0, WalletHost::address(1))}, {});
    expect_refused(dues, "is lost");
    ASSERT_TRUE(owner.abandon(first));
    EXPECT_NE(pay(dues), first);
}

TEST_P(EachDevice, AKeyDoesNotPayAgainWhenThePaymentThatItRepeatedHasWon) {
    const TransactionId first = pay(Owner::order(1, Amount{5'000}));
    ASSERT_TRUE(owner.abandon(first));
    const TransactionId second = pay(dues);
    host.grow(host.tip(), {owner.seen.at(first)}, {});
    expect_refused(dues, "has replaced");
    ASSERT_TRUE(owner.abandon(second));
    expect_refused(dues, "has replaced");
}

TEST_P(EachDevice, ARequestSkipsAnAddressThatAnotherDevicesPayerIsPaying) {
    const PublicKeyHash first = owner.request({.amount = bezants(1)});
    owner.restore();
    host.hand_in(host.strangers_payment(0, first));
    EXPECT_NE(owner.request({.amount = bezants(1)}), first);
}

TEST_P(EachDevice, AnAbandonedPaymentThatWaitsAgainIsNotRepeatedAndStaysOnceItsChangeIsSpent) {
    const SendOrder order = Owner::order(1, bezants(3));
    const TransactionId first = pay(order);
    ASSERT_TRUE(owner.abandon(first));
    host.hand_in(owner.seen.at(first));
    expect_refused(order, "could still be confirmed");
    const TransactionId child = pay(dues);
    owner.restart();
    owner.undo(0);
    EXPECT_EQ(status_of(first), "waiting");
    EXPECT_TRUE(host.pool().find(child));
}

TEST_P(EachDevice, AbandoningAPaymentAbandonsThoseThatSpendItsChange) {
    const TransactionId parent = pay(Owner::order(2, bezants(3)));
    const TransactionId child = pay(dues);
    ASSERT_TRUE(owner.abandon(parent));
    owner.restart();
    EXPECT_EQ(status_of(child), "abandoned");
    EXPECT_TRUE(host.waiting().empty());
}

TEST_P(EachDevice, PayerAndPayeeOfferUndonePaymentsAgainParentsFirst) {
    pay(Owner::order(2, bezants(3)));
    pay(dues);
    host.hand_in(host.strangers_payment(0, WalletHost::address(1)));
    host.mine();
    owner.undo(1);
    owner.look();
    EXPECT_EQ(host.waiting().size(), 3U);
}

TEST_P(EachDevice, AnUndonePaymentIsNotLostBecauseItsPayersParentIsUndoneToo) {
    const Transaction parent = host.strangers_payment(0, host.stranger().owner);
    const Transaction beer = host.passed_on(parent, 0, WalletHost::address(1));
    host.grow(host.tip(), {parent, beer}, {});
    owner.look();
    (void)host.lose_store();
    host.restart_without_wallet();
    for (int i = 0; i < 3; ++i) host.mine();
    owner.restart();
    EXPECT_EQ(status_of(transaction_id(beer)), "waiting");
    host.grow(host.tip(), {parent}, {});
    owner.look();
    EXPECT_EQ(host.waiting(), std::vector{beer});
}

TEST_P(EachDevice, AnOrderIsNotPaidAgainWhileAStrangersReversedPaymentCouldReturn) {
    host.grow(host.tip(), {spend_first_coin()}, {});
    host.grow(host.tip(), {host.strangers_payment(0, WalletHost::address(1))}, {});
    const TransactionId first = pay(dues);
    host.replace(
        1, {host.strangers_payment(0, {}), host.strangers_payment(1, WalletHost::address(2))});
    ASSERT_TRUE(owner.abandon(first));
    expect_refused(dues, "could still be confirmed");
    EXPECT_TRUE(host.waiting().empty());
}

// A phone draws its keys, so only its requests for one payment outlive its records.
TEST_P(EachDevice, ARestoredWalletPaysNoOrderAgain) {
    const TransactionId first = pay(dues);
    host.mine();
    owner.restore();
    if (GetParam() != Owner::Kind::phone) expect_refused(dues, "may have been paid already");
    SendOrder once = Owner::order(1, Amount{5'000}, "random-1");
    once.requested = Amount{5'000};
    EXPECT_EQ(pay(once), first);
    once.requested = {};
    EXPECT_NE(pay(once), first);
}

TEST_P(EachDevice, ARequestThatWasPaidInPartsIsNotPaidAgainAsAWhole) {
    SendOrder whole = Owner::order(1, bezants(3), "random-1");
    whole.requested = bezants(3);
    pay(Owner::order(1, bezants(1)));
    std::ignore = owner.pay(whole);
    const TransactionId rest = pay(Owner::order(1, bezants(2)));
    EXPECT_EQ(pay(whole), rest);
    EXPECT_EQ(host.waiting().size(), 2U);
}

// A phone pays no rest: after any payment it asks its owner.
TEST_P(EachDevice, TwoConflictingPaymentsOfAPartCountOnceForARequest) {
    const TransactionId first = pay(Owner::order(1, bezants(1)));
    ASSERT_TRUE(owner.abandon(first));
    host.evict(pay(Owner::order(1, bezants(1))));
    host.hand_in(owner.seen.at(first));
    SendOrder rest = Owner::order(1, bezants(1), "random-1");
    rest.requested = bezants(2);
    ASSERT_EQ(status_of(first), "waiting");
    if (GetParam() == Owner::Kind::phone) return;
    EXPECT_THAT(error_of(owner.pay(rest)).value_or("paid"),
                testing::HasSubstr("could still be confirmed"));
}

TEST_P(EachDevice, TheWholeBalanceIsNotPaidAsTheRestOfARequest) {
    pay(Owner::order(1, bezants(1)));
    SendOrder all = Owner::order(1, Amount{}, "random-1");
    all.meaning = keys::AmountMeaning::all;
    all.requested = bezants(3);
    std::ignore = owner.pay(all);
    owner.restart();
    EXPECT_EQ(host.waiting().size(), 1U);
}

TEST_P(EachDevice, HundredsOfRequestsShareNoAddressAndTheWordsFindTheLast) {
    std::vector<PublicKeyHash> all;
    while (all.size() < 300) all.push_back(owner.request({.amount = bezants(1)}));
    EXPECT_EQ(std::set(all.begin(), all.end()).size(), all.size());
    host.grow(host.tip(), {host.strangers_payment(0, all.back(), 0)}, {});
    EXPECT_EQ(owner.shown().requests.at(all.back()), "paid 1.00");
    owner.restore();
    EXPECT_EQ(owner.shown().own, "11.00");
}

TEST_P(EachDevice, ARestoredWalletSkipsItsForgottenRequests) {
    std::vector<PublicKeyHash> all;
    while (all.size() < 30) all.push_back(owner.request({.amount = bezants(1)}));
    host.grow(host.tip(), {host.strangers_payment(0, all.front())}, {});
    owner.restore();
    EXPECT_THAT(all, testing::Not(testing::Contains(owner.request({.amount = bezants(1)}))));
}

TEST_P(EachDevice, AnEarlierPaymentThatAReorganisationBringsDoesNotCountForARequest) {
    host.mine();
    const PublicKeyHash address = owner.request({.amount = bezants(1)});
    host.replace(1, {host.strangers_payment(0, address, 0)});
    owner.restart();
    EXPECT_EQ(owner.shown().own, "11.00");
    EXPECT_EQ(owner.shown().requests.at(address), "open ");
}

INSTANTIATE_TEST_SUITE_P(All, EachDevice,
                         testing::Values(Owner::Kind::node, Owner::Kind::terminal,
                                         Owner::Kind::phone, Owner::Kind::changing));

TEST(ReleasedLightFile, KeepsItsLabelsAlsoBeforeItsFirstPayment) {
    WalletHost host{{.coins = 0}};
    host.close_wallet();
    std::filesystem::remove(host.path() + ".db");
    light::StoredState stored =
        light::new_state({host.parameters(), light::Checkpoint::of_genesis(host.parameters())},
                         WalletHost::all_keys(), light::KeyAge::used);
    stored.records.labels[{LabelKind::address, WalletHost::address(1).bytes}] = "dues";
    const auto store = LightStore::open(host.path(), host.file(), stored).value();
    EXPECT_TRUE(store->wallet().stored().records == stored.records);
}

}  // namespace
}  // namespace bezant::node
