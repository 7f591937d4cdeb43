// SPDX-License-Identifier: Apache-2.0
// A record with a valid checksum and a wrong content is reported, whoever reads it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include "node/store/index/index_records.hpp"
#include "node/store/index/index_verification.hpp"
#include "node/store/index/ledger_index.hpp"
#include "tests/support/error_of.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/node/store/crashed_copy.hpp"
#include "tests/unit/node/store/deployed.hpp"

namespace bezant::store {
namespace {

using testing::HasSubstr;

/// A store with an index, whose chain has payments. A damaged record throws its report.
class DamagedRecord : public testing::Test {
protected:
    DamagedRecord() {
        node.storage().add_companion(index);
        EXPECT_TRUE(index.scan());
        while (builder.size() < 4 || builder[builder.size() - 1].block.transactions.size() < 2)
            node.take(builder.grow(builder.size() - 1));
        EXPECT_TRUE(node.sync());
    }
    /// Returns what the operator is told if this is read while a record has another value, or none.
    std::string report(Family family, ByteView key, const std::optional<Bytes>& value,
                       const std::function<void()>& read) {
        const auto before = ledger.database().get(family, key);
        set(family, key, value);
        std::string told;
        try {
            read();
        } catch (const std::runtime_error& failure) {
            told = failure.what();
        }
        set(family, key, before);
        return told;
    }
    void set(Family family, ByteView key, const std::optional<Bytes>& value) {
        Database::Batch batch{ledger.database()};
        value ? batch.put(family, key, *value) : batch.remove(family, key);
        EXPECT_TRUE(ledger.database().write(std::move(batch)));
    }

    const Bytes junk{1, 2, 3};
    const test::TemporaryFolder folder;
    test::ChainBuilder builder{1};
    test::Deployed node{
        builder, StoredLedger::open(
                     folder.file("store"), builder.parameters(),
                     {.synced = false,
                      .failed = [](const std::string& text) { throw std::runtime_error{text}; }})
                     .value()};
    StoredLedger& ledger = node.ledger();
    LedgerIndex index{ledger, node.archive()};
};

TEST_F(DamagedRecord, OfTheLedgerIsReportedByEachReader) {
    const auto blocks = [&] { ledger.each_block([](auto&&...) {}); };
    const auto coins = [&] { ledger.each_coin([](auto&&...) { return true; }); };
    EXPECT_THAT(report(Family::meta, meta_parameters(), {}, [&] { (void)ledger.parameters(); }),
                HasSubstr("parameters are missing"));
    EXPECT_THAT(report(Family::meta, meta_tip(), junk, [&] { (void)ledger.tip(); }),
                HasSubstr("tip is not a hash"));
    EXPECT_THAT(report(Family::block_index, junk, bytes_of(BlockRecord{}), blocks),
                HasSubstr("is damaged"));
    EXPECT_THAT(report(Family::block_index, sequence_key(1), junk, blocks),
                HasSubstr("is damaged"));
    EXPECT_THAT(report(Family::coins, junk, bytes_of(Coin{}), coins), HasSubstr("is damaged"));
    EXPECT_THAT(report(Family::coins, coin_key({}), junk, coins), HasSubstr("is damaged"));
    const auto last = [&] { (void)read_stored_block(ledger, node.archive(), node.height()); };
    EXPECT_THAT(report(Family::undo, node.tip().view(), {}, last), HasSubstr("no undo data"));
    EXPECT_THAT(report(Family::blocks, node.tip().view(), {}, last), HasSubstr("block is missing"));
}

TEST_F(DamagedRecord, OfTheIndexIsReportedByEachReader) {
    const Block& last = builder[builder.size() - 1].block;
    const TransactionId parent = last.transactions[1].inputs[0].previous.transaction;
    const auto read = [&] {
        (void)read_abandoned_block(ledger, node.archive(), node.archive().stored_tip());
    };
    const auto report_of = [&](const std::optional<Bytes>& value) {
        return report(Family::transaction_index, parent.view(), value, read);
    };
    EXPECT_THAT(report_of({}), HasSubstr("lacks a transaction"));
    EXPECT_THAT(report_of(junk), HasSubstr("is damaged"));
    EXPECT_THAT(report_of(bytes_of(TransactionLocation{Height{0}, 1})),
                HasSubstr("does not exist"));
    EXPECT_THAT(report(Family::transaction_index, index_tip_key(), Bytes(32, 7),
                       [&] { (void)LedgerIndex(ledger, node.archive()).height(); }),
                HasSubstr("not in the store"));
}

TEST_F(DamagedRecord, OfABlockThatSpendsOneOutputTooManyIsReported) {
    Block last = builder[builder.size() - 1].block;
    OutPoint& spent = last.transactions[1].inputs[0].previous;
    for (std::size_t block = 0; block < builder.size(); ++block)
        for (const Transaction& transaction : builder[block].block.transactions)
            if (transaction_id(transaction) == spent.transaction)
                spent.index = static_cast<std::uint32_t>(transaction.outputs.size());
    const auto read = [&] {
        (void)read_abandoned_block(ledger, node.archive(), node.archive().stored_tip());
    };
    EXPECT_THAT(report(Family::blocks, node.tip().view(), encoded(last), read),
                HasSubstr("does not exist"));
}

TEST_F(DamagedRecord, OfABlockFailsTheCheckOfTheIndex) {
    const auto detail_of = [&](const std::vector<BlockHash>& chain) {
        return error_of(verify_index(ledger, chain)).value().detail;
    };
    EXPECT_EQ(detail_of({BlockHash{}}), "it is missing");
    EXPECT_THAT(detail_of({node.tip()}), HasSubstr("a coin that does not exist"));
    set(Family::blocks, node.tip().view(), encoded(builder[1].block));
    EXPECT_THAT(detail_of({node.tip()}), HasSubstr("does not match its hash"));
}

TEST_F(DamagedRecord, ThatLaterBlocksBuildOnFailsTheStart) {
    set(Family::block_index, sequence_key(2), {});
    DirectVerifier verifier;
    Archive archive{builder.parameters(), verifier, {.stored = &ledger}};
    EXPECT_EQ(error_of(LedgerStorage(ledger, archive).load()), StorageError::corrupt);
}

TEST(ReadingAStore, NeedsALedgerOfAKnownFormat) {
    const test::TemporaryFolder folder;
    const std::string store = folder.file("store");
    ASSERT_TRUE(Database::open(store));
    EXPECT_EQ(error_of(StoredLedger::open_to_read(store)).value().kind, ErrorKind::missing);
    {
        auto database = Database::open(store).value();
        EXPECT_EQ(error_of(StoredLedger::open_to_read(store)).value().kind, ErrorKind::environment);
        Database::Batch batch{database};
        batch.put(Family::meta, meta_format(), Bytes{99, 0, 0, 0});
        ASSERT_TRUE(database.write(std::move(batch)));
    }
    EXPECT_THAT(error_of(StoredLedger::open_to_read(store)).value().what,
                HasSubstr("has a format that"));
}

TEST(ClosingAStore, LeavesNoOpenFileAndOnlyTheMarkOfItsLastStop) {
    const test::TemporaryFolder folder;
    const std::string store = folder.file("store");
    const auto open_files = [] {
        return std::ranges::distance(std::filesystem::directory_iterator{"/dev/fd"});
    };
    ASSERT_TRUE(Database::open(store));
    const auto before = open_files();
    {
        const auto database = Database::open(store).value();
        EXPECT_THAT(test::names_in(store, ".closed"), testing::IsEmpty());
    }
    EXPECT_EQ(open_files(), before);
    EXPECT_THAT(test::names_in(store, ".closed"), testing::SizeIs(1));
    for (const char* kind : {".expected", ".log", "LOG"})
        EXPECT_THAT(test::names_in(store, kind), testing::IsEmpty());
}

}  // namespace
}  // namespace bezant::store
