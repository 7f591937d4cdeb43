// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/wallet_database.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sqlite3.h>

#include <string>

#include "node/wallet/shared_wallet_file.hpp"
#include "node/wallet/wallet_backup.hpp"
#include "system/private_file.hpp"
#include "tests/support/error_of.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/wallet/keys/wallets.hpp"

namespace bezant::node {
namespace {

using testing::HasSubstr;

class WalletDatabaseOnDisk : public testing::Test {
protected:
    WalletDatabaseOnDisk() {
        Transaction transaction;
        transaction.inputs = {{{{{1}}, 2}, {}, {}}};
        transaction.outputs = {{Amount{3}, {}}};
        payment = facts_of(transaction, {{Amount{4}, {{5}}}}, Height{6}, Time{7});
        payment.sightings.insert({Height{8}, 9, {{10}}, 11});
        payment.offered_at = Time{12};
        payment.is_abandoned = true;
    }

    /// Returns a locked keyring with so many keys in each branch. The keys are made up.
    static keys::Keyring keyring_with(Byte count, std::uint32_t used, std::uint32_t gap_limit = 1) {
        keys::AccountKeys all;
        for (Byte branch = 0; branch < all.size(); ++branch) {
            for (Byte i = 0; i < count; ++i) all[branch].keys.push_back({{branch, i}});
            all[branch].used = all[branch].issued = used;
        }
        return keys::Keyring{keys::test_account, gap_limit, all};
    }
    [[nodiscard]] WalletDatabase opened() const { return WalletDatabase::open(path, {}).value(); }
    void fill() {
        std::filesystem::remove(path);
        WalletDatabase database = opened();
        EXPECT_TRUE(database.begin(false));
        database.put(keyring_with(3, 2).keys());
        database.put(payment);
        database.put(payment.id, reported);
        database.put(progress);
        database.put_import({{20}});
        ASSERT_TRUE(database.commit());
    }
    void alter(const std::string& statements) const {
        auto database = sqlite::Database::open_existing(path);
        database.run(statements);
        ASSERT_EQ(database.error(), "");
    }
    template <class Value>
    static std::string complaint(const Result<Value>& result) {
        return error_of(result).value_or(Error{}).what;
    }

    test::TemporaryFolder folder;
    const std::string path = folder.file("my.db");
    PaymentFacts payment;
    const Reported reported{PaymentStatus::abandoned, {{13}}};
    const WalletProgress progress{{{14}}, Height{15}, {16, 17}, 18, {{19}}, Uint256{21}, {{22}}};
};

TEST_F(WalletDatabaseOnDisk, AMergeKeepsTheMostWorkAndHasTheChainReadAgain) {
    fill();
    WalletDatabase merged = WalletDatabase::open(folder.file("new.db"), {}).value();
    keys::Keyring keyring = keyring_with(3, 2);
    ASSERT_TRUE(merge_database(path, merged, keyring));
    EXPECT_EQ(merged.read().value().progress.work, progress.work);
    EXPECT_EQ(merged.read().value().progress.tip, BlockHash{});
}

TEST_F(WalletDatabaseOnDisk, GivesBackAllThatWasCommitted) {
    fill();
    const WalletContent content = opened().read().value();
    ASSERT_TRUE(content.graph.find(payment.id));
    EXPECT_EQ(*content.graph.find(payment.id), payment);
    EXPECT_EQ(opened().reported(payment.id), reported);
    EXPECT_EQ(content.progress, progress);
    EXPECT_EQ(content.imports, std::set{Hash256{{20}}});
    auto plain = sqlite::Database::open_existing(path);
    auto mode = plain.prepare("PRAGMA journal_mode");
    ASSERT_TRUE(mode.step());
    EXPECT_EQ(mode.text(0), "wal") << "a reader does not hold up the node";
}

TEST_F(WalletDatabaseOnDisk, KeepsTheMostKeysAndTheHighestCountsThatAnyoneStored) {
    WalletDatabase database = opened();
    for (const Byte count : {Byte{2}, Byte{5}, Byte{3}}) {
        EXPECT_TRUE(database.begin(false));
        database.put(keyring_with(count, count - 1U).keys());
        ASSERT_TRUE(database.commit());
    }
    keys::Keyring keyring = keyring_with(1, 0);
    ASSERT_TRUE(database.merge_keys_into(keyring));
    EXPECT_EQ(keyring.keys(), keyring_with(5, 4).keys());
}

TEST_F(WalletDatabaseOnDisk, RefusesRowsThatItCannotHaveWritten) {
    for (const char* const change :
         {"UPDATE transactions SET given_up = 2", "UPDATE transactions SET seen_height = -1",
          "UPDATE transactions SET spent = x''", "UPDATE transactions SET spent = x'01'",
          "UPDATE imports SET hash = x'01'"}) {
        fill();
        alter(std::string{"DELETE FROM sightings; "} + change);
        EXPECT_THAT(complaint(opened().read()), HasSubstr("is damaged")) << change;
    }
    for (const char* const change : {"UPDATE public_keys SET branch = 2 WHERE branch = 1; "
                                     "UPDATE key_counts SET branch = 2 WHERE branch = 1",
                                     "UPDATE public_keys SET keys = x'01' WHERE branch = 1; "
                                     "UPDATE key_counts SET used = 0, issued = 0"}) {
        fill();
        alter(change);
        keys::Keyring keyring = keyring_with(1, 0);
        EXPECT_THAT(complaint(opened().merge_keys_into(keyring)), HasSubstr("is damaged"))
            << change;
    }
}

TEST_F(WalletDatabaseOnDisk, SaysWhyItCannotBeOpened) {
    EXPECT_THAT(complaint(WalletDatabase::open(folder.file("no/my.db"), {})),
                HasSubstr("cannot write"));
    ASSERT_TRUE(system::write_private_file(path, Bytes(4'096, 'x')));
    EXPECT_THAT(complaint(WalletDatabase::open(path, {})), HasSubstr("is damaged"));
    fill();
    alter("PRAGMA user_version = 2");
    EXPECT_THAT(complaint(WalletDatabase::open(path, {})), HasSubstr("has version 2"));
    alter("PRAGMA application_id = 1");
    EXPECT_THAT(complaint(WalletDatabase::open(path, {})), HasSubstr("is no wallet database"));
}

TEST_F(WalletDatabaseOnDisk, IsNeitherCommittedNorDurableAfterAFailedWrite) {
    fill();
    alter("DROP TABLE imports");
    WalletDatabase database = opened();
    EXPECT_TRUE(database.begin(false));
    database.put_import({});
    const Error error = error_of(database.commit()).value();
    EXPECT_EQ(error.kind, ErrorKind::environment);
    EXPECT_THAT(error.what, HasSubstr("cannot be used: no such table"));
    EXPECT_EQ(complaint(database.make_durable()), error.what);
}

TEST_F(WalletDatabaseOnDisk, ACheckpointRanWhileAnotherProgramWrote) {
    WalletDatabase database = opened();
    const auto size_before = std::filesystem::file_size(path);
    auto other = sqlite::Database::open_existing(path);
    other.run("BEGIN IMMEDIATE");
    EXPECT_TRUE(database.make_durable());
    EXPECT_EQ(std::filesystem::file_size(path), size_before);
    other.run("COMMIT");
    database.checkpoint();
    EXPECT_GT(std::filesystem::file_size(path), size_before);
    other.run("BEGIN IMMEDIATE; COMMIT");
    EXPECT_EQ(other.error(), "");
}

TEST_F(WalletDatabaseOnDisk, ItsLogStaysShortWithoutACallOfCheckpoint) {
    WalletDatabase database = opened();
    for (int i = 0; i < 12; ++i) {
        ASSERT_TRUE(database.begin(false));
        database.put(LabelSubject{}, std::string(1'000'000, 'a'));
        ASSERT_TRUE(database.commit());
    }
    EXPECT_LT(std::filesystem::file_size(path + "-wal"), 6'000'000U);
}

// SQLite's way to commit by deleting the journal does not sync the folder, so a loss of power could
// bring the journal back.
TEST_F(WalletDatabaseOnDisk, WithoutWalACommitWasAnUnsyncedDeletion) {
    sqlite3_vfs* const usual = sqlite3_vfs_find(nullptr);
    sqlite3_vfs_register(sqlite3_vfs_find("unix-none"), 1);  // it has no shared memory
    fill();
    auto database = WalletDatabase::open(path, {});
    sqlite3_vfs_register(usual, 1);
    std::error_code error;
    EXPECT_EQ(std::filesystem::file_size(path + "-journal", error), 0U);
    ASSERT_TRUE(database);
    EXPECT_TRUE(database->make_durable());
    EXPECT_EQ(database->read().value().progress, progress);
}

TEST_F(WalletDatabaseOnDisk, SharesKeysAndGapLimitWithTheWalletsFile) {
    keys::Keyring keyring = keys::keyring_of(7, 1);
    const keys::WalletFile file =
        keys::make_wallet_file({}, keyring, keys::secret_of(7), "right", keys::cheap_lock())
            .value();
    EXPECT_FALSE(unsealed_seed(file, "wrong"));
    const std::string name = folder.file("my.bzw");
    WalletDatabase database = opened();
    EXPECT_THAT(error_of(change_wallet(name, &database, keyring, {})).value().advice,
                HasSubstr("check that the file exists"));
    ASSERT_TRUE(system::write_private_file(name, Bytes(9, 'x')));
    EXPECT_THAT(complaint(change_wallet(name, &database, keyring, {})),
                HasSubstr("is not a whole wallet file"));

    ASSERT_TRUE(system::write_private_file(name, encoded(file)));
    EXPECT_TRUE(database.begin(false));
    database.put(progress);
    ASSERT_TRUE(database.commit());
    ASSERT_TRUE(change_wallet(name, &database, keyring, {}));
    EXPECT_EQ(read_wallet_file(name)->gap_limit, progress.gap_limit);
    EXPECT_EQ(read_wallet_file(name)->keys, keyring.keys());
    keys::Keyring stored = file.keyring();
    ASSERT_TRUE(database.merge_keys_into(stored));
    EXPECT_EQ(stored.keys(), keyring.keys());
}

}  // namespace
}  // namespace bezant::node
