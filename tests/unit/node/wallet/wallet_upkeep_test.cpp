// SPDX-License-Identifier: Apache-2.0
// What a node's wallet does unasked, and what it has recorded by the time a call returns.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "node/kept_pool.hpp"
#include "node/wallet/store_records.hpp"
#include "tests/support/error_of.hpp"
#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class WalletUpkeep : public testing::Test {
protected:
    WalletCounts counts() {
        return counts_in_store(host.driver().database(), WalletHost::address(0)).value();
    }
    [[nodiscard]] keys::AccountKeys keys_in_database() const {
        keys::Keyring keyring{keys::test_account};
        EXPECT_TRUE(WalletDatabase::open(database_beside(host.path()), host.path())
                        ->merge_keys_into(keyring));
        return keyring.keys();
    }
    void write(const keys::WalletFile& file) const {
        ASSERT_TRUE(system::write_private_file(host.path(), encoded(file)));
    }
    /// Replaces the wallet's database by a new one.
    void begin_with(const keys::WalletFile& file) {
        host.lose_database();
        host.restart(file);
    }

    WalletHost host{{.coins = 8, .limits = {.portion_blocks = 2}}};
};

TEST_F(WalletUpkeep, TheStoreFollowsItsCountsOfAddressesAndTexts) {
    NodeWallet& wallet = host.wallet();
    ASSERT_TRUE(wallet.issue_address());
    EXPECT_EQ(counts(), (WalletCounts{2, 0}));
    keys::WalletFile file = host.file();
    file.keys.front().issued = 5;
    write(file);
    wallet.update();
    EXPECT_EQ(counts(), (WalletCounts{5, 0}));
    EXPECT_TRUE(wallet.set_label({}, "one"));
    host.mine();
    EXPECT_EQ(counts(), (WalletCounts{5, 1}));
    EXPECT_TRUE(wallet.set_label({LabelKind::payee, {}}, "two"));
    host.restart_without_wallet();
    EXPECT_EQ(counts(), (WalletCounts{5, 2}));

    host.is_lazy = true;
    begin_with(host.words());
    EXPECT_EQ(counts(), (WalletCounts{5, 0}));
    EXPECT_EQ(keys_in_database().front().issued, 5U);
}

TEST_F(WalletUpkeep, ItsFileGetsUsedAndDerivedKeysWithoutACall) {
    NodeWallet& wallet = host.wallet();
    wallet.lock();
    host.grow(host.tip(), {}, WalletHost::address(7));
    const keys::BranchKeys before = host.file().keys.front();
    EXPECT_EQ(before.used, 8U);
    host.unlock();
    EXPECT_EQ(host.file().keys.front().keys.size(), before.keys.size() + 7);
}

TEST_F(WalletUpkeep, TakesANewPasswordAndGapLimitFromItsFileAndReadsOnByItself) {
    for (int i = 0; i < 4; ++i) host.mine();
    keys::WalletFile file =
        keys::make_wallet_file(host.parameters().genesis_hash, keys::keyring_of(7, 430),
                               keys::secret_of(7), "another", keys::cheap_lock())
            .value();
    write(file);
    const NodeWallet& wallet = host.wallet();
    EXPECT_TRUE(unsealed_seed(wallet.file(), "another"));
    EXPECT_EQ(wallet.scanner().state(), WalletState::scanning);
    host.run();
    EXPECT_NE(wallet.scanner().state(), WalletState::scanning);
}

TEST_F(WalletUpkeep, NeitherPaysNorGivesUpWhileItReadsBlocks) {
    const TransactionId id = host.pay(bezants(1)).value();
    host.evict(id);
    NodeWallet& wallet = host.wallet();
    host.is_lazy = true;
    host.grow(host.tip(), {}, {});
    EXPECT_EQ(error_of(wallet.decider().quote(host.order_of(bezants(1)))), SendError::scanning);
    EXPECT_EQ(std::get<SendError>(error_of(wallet.merge(bezants(10), {1})).value()),
              SendError::scanning);
    EXPECT_THAT(error_of(wallet.abandon(id)).value().what, HasSubstr("has not read all blocks"));
    ASSERT_TRUE(wallet.unlock(keys::secret_of(7).seed(), seconds(1'000)));
    EXPECT_NE(wallet.scanner().state(), WalletState::scanning) << "unlocking brings it up to date";
}

TEST_F(WalletUpkeep, HasLabelledAndReportedAPaymentWhenTheCallReturns) {
    NodeWallet& wallet = host.wallet();
    host.is_lazy = true;
    host.notices.clear();
    SendOrder order = host.order_of(bezants(1));
    order.label = "rent";
    order.payee = "landlord";
    const TransactionId id = wallet.pay(order).value().payment;
    EXPECT_EQ(wallet.label({LabelKind::payment, id.bytes}), "rent");
    EXPECT_EQ(wallet.label({LabelKind::payee, id.bytes}), "landlord");
    EXPECT_EQ(host.notices.size(), 1U);
    host.evict(id);
    ASSERT_TRUE(wallet.abandon(id));
    ASSERT_EQ(host.notices.size(), 2U);
    EXPECT_EQ(host.notices.back().item.status, PaymentStatus::abandoned);
}

TEST_F(WalletUpkeep, PreparesEachPaymentWithANewChoiceAndStoresItsKeyForChange) {
    std::set<OutPoint> chosen;
    for (std::uint32_t count = 1; count <= 8; ++count) {
        const auto payment = host.wallet().prepare(host.order_of(bezants(1))).value();
        chosen.insert(payment.transaction.inputs.front().previous);
        EXPECT_EQ(keys_in_database().back().issued, count);
    }
    EXPECT_GT(chosen.size(), 1U);
    keys::WalletFile file = keys::watch_only(host.words());
    file.keys.back() = {};
    begin_with(file);
    EXPECT_EQ(error_of(host.wallet().prepare(host.order_of(bezants(1)))),
              SendError::no_key_for_change);
}

TEST_F(WalletUpkeep, ReportsEachExpiryOnceAndRemovesThePaymentFromThePool) {
    const TransactionId id = host.pay(bezants(1)).value();
    const Transaction payment = host.waiting().front();
    for (int round = 0; round < 2; ++round) {
        host.now = host.now + pool_time_max;
        host.grow(host.tip(), {}, {});
        EXPECT_FALSE(host.pool().find(id));
        host.grow(host.tip(), {}, {});
        EXPECT_THAT(host.take_warnings(), ElementsAre(HasSubstr("PAYMENT EXPIRED")));
        host.hand_in(payment);
        host.grow(host.tip(), {}, {});
        EXPECT_THAT(host.wallet().warnings(), IsEmpty());
    }
}

TEST_F(WalletUpkeep, ReportsThatAPaymentIsAbandonedAgainWhenItExpires) {
    const TransactionId id = host.pay(bezants(1)).value();
    const Transaction payment = host.waiting().front();
    host.evict(id);
    ASSERT_TRUE(host.wallet().abandon(id));
    host.hand_in(payment);
    EXPECT_EQ(host.notices.back().item.status, PaymentStatus::waiting);
    host.now = host.now + pool_time_max;
    host.grow(host.tip(), {}, {});
    EXPECT_EQ(host.notices.back().item.status, PaymentStatus::abandoned);
}

TEST_F(WalletUpkeep, StoresTheKeysThatItHasJustDerivedWhenItStops) {
    NodeWallet& wallet = host.wallet();
    wallet.lock();
    host.grow(host.tip(), {}, WalletHost::address(7));
    wallet.update();
    host.is_lazy = true;
    ASSERT_TRUE(wallet.unlock(keys::secret_of(7).seed(), seconds(1'000)));
    const keys::AccountKeys derived = wallet.keyring().keys();
    host.stop();
    EXPECT_EQ(keys_in_database(), derived);
}

TEST_F(WalletUpkeep, AnIdempotencyKeyNamesThePaymentThatWasConfirmedThoughItWasGivenUp) {
    SendOrder order = host.order_of(bezants(75));
    order.idempotency_key = "invoice 7";
    const TransactionId first = host.wallet().pay(order).value().payment;
    const Transaction given_up = host.waiting().front();
    host.evict(first);
    ASSERT_TRUE(host.wallet().abandon(first));
    ASSERT_NE(host.wallet().pay(order).value().payment, first);
    host.grow(host.tip(), {given_up}, {});
    EXPECT_EQ(host.wallet().pay(order).value().payment, first);
}

TEST_F(WalletUpkeep, DoesNotPayAgainForAKeyWhileMissingBlocksMayHaveItsPayment) {
    host.mine();
    SendOrder order = host.order_of(bezants(1));
    order.idempotency_key = "invoice 7";
    const TransactionId id = host.wallet().pay(order).value().payment;
    host.evict(id);
    ASSERT_TRUE(host.wallet().abandon(id));
    host.lose_store();
    host.restart();
    host.unlock();
    EXPECT_EQ(std::get<SendError>(error_of(host.wallet().pay(order)).value()), SendError::scanning);
    order.idempotency_key = "invoice 8";
    EXPECT_TRUE(host.wallet().pay(order));
}

TEST_F(WalletUpkeep, IsLockedFromTheMomentThatItNamed) {
    NodeWallet& wallet = host.wallet();
    host.now = wallet.locks_at().value() - microseconds(1);
    wallet.update();
    EXPECT_FALSE(wallet.keyring().is_unlocked());
}

TEST_F(WalletUpkeep, RefusesAFileOfAnotherNetworkThoughItHasNoDatabase) {
    keys::WalletFile foreign = host.words();
    foreign.genesis.bytes[0] ^= 1U;
    host.lose_database();
    EXPECT_THAT(error_of(host.try_restart(foreign)).value().what,
                HasSubstr("for another network than this node"));
}

TEST(WalletPayingTooLittle, LearnsThePoolsReasonAndKeepsNoPayment) {
    WalletHost host{{.participant = {.mempool = {.fee_per_kilobyte_min = Amount{5'000}}}}};
    const PaymentError error = error_of(host.wallet().pay(host.order_of(bezants(1)))).value();
    EXPECT_TRUE(std::holds_alternative<FeeTooLow>(std::get<Refusal>(error)));
    EXPECT_EQ(host.history().size(), 1U);
}

TEST_F(WalletUpkeep, ReadsItsFileOnceMoreWhenItStops) {
    keys::WalletFile file = host.file();
    file.keys.front().issued = 5;
    write(file);
    host.restart_without_wallet();
    EXPECT_EQ(counts().issued, 5U);
}

TEST_F(WalletUpkeep, IssuesNoAddressThatTheStoreCountsAsIssued) {
    store_counts(host.driver().database(), WalletHost::address(0), {5, 0});
    EXPECT_EQ(host.wallet().issue_address().value().owner, WalletHost::address(5));
}

TEST_F(WalletUpkeep, NoLongerListensToTheNodeOnceItIsClosed) {
    host.restart_without_wallet();
    const std::size_t before = host.driver().listeners().size();
    boost::asio::io_context loop;
    auto wallet =
        NodeWallet::open(loop.get_executor(), host.driver(),
                         {.path = host.path(), .file = host.file()},
                         {.spare_folder = host.store_path(), .clock = [this] { return host.now; }})
            .value();
    EXPECT_EQ(host.driver().listeners().size(), before + 1);
    wallet.reset();
    EXPECT_EQ(host.driver().listeners().size(), before);
}

TEST_F(WalletUpkeep, StoresAnIdempotencyKeyAsAHashOfTheWalletsIdAndTheKey) {
    SendOrder order = host.order_of(bezants(1));
    order.idempotency_key = "invoice 7";
    ASSERT_TRUE(host.wallet().pay(order));
    const PublicKeyHash id = WalletHost::address(0);
    Bytes named;
    Encoder{named}.raw(id.view());
    Encoder{named}.raw(as_bytes(order.idempotency_key));
    EXPECT_TRUE(host.wallet().scanner().content().records.orders.contains(sha256(named)))
        << "the keys that earlier releases stored must still be found";
}

TEST_F(WalletUpkeep, GivesUpThePaymentsThatDependOnOneThatIsGivenUp) {
    const TransactionId parent = host.pay(bezants(75)).value();
    const TransactionId child = host.pay(bezants(1)).value();
    host.evict(parent);
    ASSERT_TRUE(host.wallet().abandon(parent));
    EXPECT_EQ(host.status_of(child), PaymentStatus::abandoned);
}

TEST_F(WalletUpkeep, HandsOutNoAddressWhosePaymentWaitsInThePool) {
    host.hand_in(host.strangers_payment(0, WalletHost::address(3)));
    EXPECT_EQ(host.wallet().issue_address().value().owner, WalletHost::address(4));
}

TEST_F(WalletUpkeep, MendsADatabaseThatLacksADepositOrASpending) {
    const TransactionId deposit = host.hand_in(host.strangers_payment(0, WalletHost::address(1)));
    const TransactionId spending = host.hand_in(
        host.paid_elsewhere({{transaction_id(host.parameters().genesis.transactions.front()), 0},
                             {bezants(10), WalletHost::address(0)}}));
    host.mine();
    for (const TransactionId& id : {deposit, spending}) {
        host.stop();
        for (const std::string table : {"sightings", "transactions"})
            sqlite::Database::open_existing(database_beside(host.path()))
                .prepare("DELETE FROM " + table + " WHERE id = ?")
                .bind_bytes(id.view())
                .run();
        host.restart();
        EXPECT_EQ(host.wallet().scanner().audit(), WalletScanner::Audit::mended);
        EXPECT_EQ(host.books().balance(), host.confirmed_balance());
    }
    host.restart();
    EXPECT_EQ(host.wallet().scanner().audit(), WalletScanner::Audit::passed);
}

TEST_F(WalletUpkeep, NamesADifferenceFromTheLedgerThatReadingAgainDoesNotMend) {
    host.hand_in(host.strangers_payment(0, WalletHost::address(1)));
    host.stop();
    sqlite::Database::open_existing(database_beside(host.path()))
        .run(
            "INSERT OR IGNORE INTO sightings SELECT id, genesis, 0, 1, 0 FROM transactions, "
            "progress");
    host.restart();
    EXPECT_THAT(host.wallet().warnings(), ElementsAre(HasSubstr("the balance is wrong")));
}

TEST_F(WalletUpkeep, WarnsOnceOfRewardsThatAreLostTogetherAndPollsOnlyTheNextOnes) {
    const BlockHash first = host.grow(host.tip(), {}, WalletHost::address(1));
    for (int i = 0; i < 4; ++i) host.grow(host.tip(), {}, WalletHost::address(1));
    host.driver().handle(BlockSetAside{host.driver().archive().blocks().find(first).value()});
    host.run();
    EXPECT_THAT(host.take_warnings(), ElementsAre(HasSubstr("one of 5 rewards")));
    EXPECT_EQ(host.books().since({}, 2).size(), 2U);
    EXPECT_EQ(host.history().size(), 6U);
}

TEST_F(WalletUpkeep, ForgetsAChainThatIsGoneWhenItRescans) {
    host.mine();
    host.lose_store();
    host.restart();
    EXPECT_EQ(host.wallet().state(), WalletState::unsure);
    host.wallet().rescan();
    host.run();
    host.restart();
    EXPECT_EQ(host.wallet().state(), WalletState::up_to_date);
}

}  // namespace
}  // namespace bezant::node
