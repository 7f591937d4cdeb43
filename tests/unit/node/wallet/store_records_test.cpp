// SPDX-License-Identifier: Apache-2.0
// The examples of docs/spec/formats.md, "Wallet records", are imported as their tables say.
#include "node/wallet/store_records.hpp"

#include <gtest/gtest.h>

#include "node/wallet/legacy/store_import.hpp"
#include "tests/support/death_in_new_process.hpp"
#include "tests/support/document_examples.hpp"
#include "tests/support/example_ledger.hpp"
#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {
namespace {

class ReleasedRecords : public testing::Test {
protected:
    ReleasedRecords() {
        host.lose_store();
        host.restart_without_wallet();
    }

    static Bytes key_of(Byte kind, ByteView rest = {},
                        const PublicKeyHash& wallet = WalletHost::address(0)) {
        Bytes key;
        Encoder out{key};
        out.fields(wallet, kind);
        out.raw(rest);
        return key;
    }
    static Bytes shown(std::string_view name) {
        expect_fields_in_tables(example(name));
        return bytes_of_example(example(name));
    }
    void put(ByteView key, ByteView value) {
        store::Database::Batch batch{host.driver().database()};
        batch.put(store::Family::wallet, key, value);
        ASSERT_TRUE(host.driver().database().write(std::move(batch)));
    }

    WalletHost host{{}};
    const Transaction payment = example_ledger().payment;
    const TransactionId id = transaction_id(payment);
};

TEST_F(ReleasedRecords, AreImportedOnce) {
    const Hash256 key{{7}};
    put(key_of(0), shown("wallet_position"));
    put(key_of(2, Bytes(8)), shown("wallet_payment"));
    put(key_of(3, id.view()), shown("wallet_pending"));
    put(key.view(), shown("wallet_keyed"));
    host.restart();
    const PaymentFacts facts = *host.wallet().scanner().graph().find(id);
    EXPECT_EQ(facts.transaction, payment);
    EXPECT_EQ(facts.seen_at, from_unix_seconds(example_ledger().block.header.time));
    EXPECT_EQ(host.wallet().scanner().content().records.orders.find(key)->second.receipt,
              (Receipt{id, bezants(3), Amount{10'000}}));
    EXPECT_EQ(host.wallet().issue_address().value().owner, WalletHost::address(2));
    host.mine();
    host.is_lazy = true;
    host.restart();
    EXPECT_EQ(*host.wallet().scanner().graph().find(id), facts);
    EXPECT_EQ(host.wallet().scanner().content().imports.size(), 1U);
}

TEST_F(ReleasedRecords, KeepAnIdempotencyKeyFromPayingAgain) {
    SendOrder order = host.order_of(bezants(10));
    order.idempotency_key = "invoice 7";
    const TransactionId made =
        host.hand_in(host.paid_elsewhere(NaiveWallet{host.chain_alone()}.unspent().front()));
    host.mine();
    Bytes named;
    Encoder{named}.fields(WalletHost::address(0));
    Encoder{named}.raw(as_bytes(order.idempotency_key));
    Bytes ordered;
    Encoder{ordered}.fields(Byte{0}, bezants(10).value, host.stranger().owner);
    Bytes record;
    Encoder{record}.fields(made, bezants(10).value, std::uint64_t{0}, sha256(ordered));
    put(key_of(0), shown("wallet_position"));
    put(sha256(named).view(), record);
    host.restart();
    EXPECT_EQ(host.wallet().pay(order).value(), (Receipt{made, bezants(10), {}}));
}

TEST_F(ReleasedRecords, AreNotSentAgainIfTheDatabaseThatHadThemIsLost) {
    const Transaction own = host.paid_elsewhere(NaiveWallet{host.chain_alone()}.unspent().front());
    Bytes record = shown("wallet_payment");
    Encoder out{record};
    encode(out, own);
    out.size(0);
    put(key_of(0), shown("wallet_position"));
    put(key_of(3, transaction_id(own).view()), record);
    host.restart();
    EXPECT_EQ(host.waiting(), std::vector{own});
    EXPECT_EQ(host.item_of(transaction_id(own))->payment.sent, bezants(10));
    host.lose_database();
    host.restart();
    EXPECT_EQ(host.pool().size(), 0U);
    EXPECT_EQ(host.status_of(transaction_id(own)), PaymentStatus::waiting);
}

TEST_F(ReleasedRecords, OfAnotherWalletAreLeftAlone) {
    put(key_of(0), shown("wallet_position"));
    put(key_of(3, id.view(), WalletHost::address(1)), shown("wallet_pending"));
    host.restart();
    EXPECT_EQ(host.wallet().scanner().graph().find(id), nullptr);
}

TEST_F(ReleasedRecords, KeepTheHistoryOfABranchThatLeftWhileTheWalletWasAway) {
    const TransactionId deposit = host.hand_in(host.strangers_payment(0, WalletHost::address(1)));
    const BlockHash tip = host.mine();
    Bytes position = shown("wallet_position");
    std::ranges::copy(tip.bytes, position.begin());
    put(key_of(0), position);
    host.replace(1, {host.strangers_payment(0, {})});
    host.restart();
    EXPECT_EQ(host.status_of(deposit), PaymentStatus::lost);
    EXPECT_EQ(host.wallet().scanner().graph().find(deposit)->sightings.begin()->block, tip);
    EXPECT_EQ(host.books().balance(), host.confirmed_balance());
}

TEST_F(ReleasedRecords, GiveThePayersOfIncomeButNotThePayeesAsItsCoins) {
    const Output counterpart{bezants(1), host.stranger().owner};
    const auto put_pending = [&](const Transaction& pending, std::uint64_t sent) {
        Bytes record;
        Encoder out{record};
        out.fields(transaction_id(pending), std::uint32_t{0}, Byte{0}, std::uint64_t{0}, sent,
                   std::uint64_t{0}, std::uint32_t{1});
        out.size(1);
        encode(out, counterpart);
        encode(out, pending);
        out.size(0);
        put(key_of(3, transaction_id(pending).view()), record);
    };
    const Transaction income = host.strangers_payment(0, WalletHost::address(1));
    put_pending(income, 0);
    put_pending(payment, 1);
    put(key_of(3), Bytes(1));  // without an id it is no record of a payment
    Bytes position = shown("wallet_position");
    const BlockHash tip = host.mine();
    std::ranges::copy(tip.bytes, position.begin());
    put(key_of(0), position);

    WalletDatabase database = WalletDatabase::open(host.path() + ".new", host.path()).value();
    const auto take_over = [&](const WalletContent& content) {
        return import_released_records(host.driver(), WalletHost::address(0), content, database,
                                       host.now);
    };
    ASSERT_TRUE(take_over({}).value());
    const WalletContent content = database.read().value();
    PaymentFacts expected = facts_of(income, {counterpart}, Height{2}, {});
    expected.offered_at = host.now;
    EXPECT_EQ(*content.graph.find(expected.id), expected);
    EXPECT_EQ(content.graph.find(id)->spent.front().amount, Amount{});
    EXPECT_EQ(content.progress, (WalletProgress{.tip = tip, .reach = Height{1}}));

    host.lose_store();
    host.restart_without_wallet();
    put(key_of(0), position);
    EXPECT_FALSE(take_over(content).value());
    EXPECT_EQ(counts_in_store(host.driver().database(), WalletHost::address(0)), (WalletCounts{2}))
        << "a kill may have come between the database and the store";
}

TEST_F(ReleasedRecords, KeepTheWalletFromOpeningIfTheyCannotBeImported) {
    put(key_of(0), shown("wallet_position"));
    sqlite::Database::open_existing(database_beside(host.path()))
        .run("CREATE TRIGGER t BEFORE INSERT ON imports BEGIN SELECT RAISE(FAIL, 'no room'); END");
    const Result<void> opened = host.try_restart(host.file());
    ASSERT_FALSE(opened);
    EXPECT_TRUE(opened.error().what.contains("no room"));
    EXPECT_FALSE(counts_in_store(host.driver().database(), WalletHost::address(0)));
}

TEST_F(ReleasedRecords, StandBesideTheCountsOfEachWallet) {
    store::Database& records = host.driver().database();
    const PublicKeyHash wallet = WalletHost::address(0);
    store_counts(records, wallet, {5, 6});
    store_counts(records, wallet, {4, 3});
    EXPECT_EQ(counts_in_store(records, wallet), (WalletCounts{5, 3}));
    EXPECT_FALSE(counts_in_store(records, WalletHost::address(1)));
    Bytes key;
    Encoder{key}.raw(as_bytes("counts"));
    Encoder{key}.raw(wallet.view());
    EXPECT_TRUE(records.get(store::Family::wallet, key));
    put(key, Bytes(1));
    const test::DeathInNewProcess death;
    EXPECT_EXIT((void)counts_in_store(records, wallet), testing::ExitedWithCode(3), "damaged");
}

TEST_F(ReleasedRecords, KeepTheWalletFromOpeningIfItsDatabaseIsDamagedAfterTheImport) {
    put(key_of(0), shown("wallet_position"));
    sqlite::Database::open_existing(database_beside(host.path()))
        .run("CREATE TRIGGER t AFTER INSERT ON imports BEGIN UPDATE imports SET hash = x'01'; END");
    const Result<void> opened = host.try_restart(host.file());
    ASSERT_FALSE(opened);
    EXPECT_TRUE(opened.error().what.contains("is damaged"));
}

}  // namespace
}  // namespace bezant::node
