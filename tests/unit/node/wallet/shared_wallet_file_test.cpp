// SPDX-License-Identifier: Apache-2.0
// A wallet's file, its database and the store: any of them may be old, lost or another wallet's.
#include "node/wallet/shared_wallet_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {
namespace {

using testing::HasSubstr;

class WalletFiles : public testing::Test {
protected:
    /// Returns the index of the address that `bezant wallet address` would print.
    std::uint32_t issue_without_the_node() {
        keys::Keyring keyring = host.file().keyring();
        WalletDatabase database =
            WalletDatabase::open(database_beside(host.path()), host.path()).value();
        return keyring.path_of(issue_address(host.path(), &database, keyring).value())->index;
    }
    std::uint32_t issue() {
        return host.wallet().keyring().path_of(host.wallet().issue_address().value().owner)->index;
    }
    void write(const keys::WalletFile& file) const {
        ASSERT_TRUE(system::write_private_file(host.path(), encoded(file)));
    }
    void change_database(const std::string& statements) {
        host.stop();
        auto database = sqlite::Database::open_existing(database_beside(host.path()));
        database.run(statements);
        ASSERT_EQ(database.error(), "");
    }

    WalletHost host{{}};
};

TEST_F(WalletFiles, NoAddressIsGivenOutTwiceWhileOneOfTheThreeKnowsBetter) {
    std::uint32_t expected = 1;  // the genesis block pays the first
    for (unsigned lost = 0; lost < 7; ++lost) {
        EXPECT_EQ(issue(), expected++) << lost;
        if ((lost & 1U) != 0) host.lose_store();
        if ((lost & 2U) != 0) host.lose_database();
        host.restart((lost & 4U) != 0 ? host.words() : host.file());
        EXPECT_EQ(host.wallet().database_warning().has_value(), (lost & 3U) == 2);
    }
    EXPECT_EQ(issue(), expected);
}

TEST_F(WalletFiles, NodeAndCommandTakeTurnsEvenIfAnOldFileIsPutBack) {
    EXPECT_EQ(issue(), 1U);
    write(host.words());
    EXPECT_EQ(issue_without_the_node(), 2U);
    write(host.words());
    EXPECT_EQ(issue(), 3U);
}

TEST_F(WalletFiles, TheStoreLearnsOfAnAddressThatTheCommandHasGivenOut) {
    EXPECT_EQ(issue_without_the_node(), 1U);
    host.lose_database();
    host.restart(host.words());
    EXPECT_EQ(issue(), 2U);
}

// No longer name fits for the new file beside it.
TEST_F(WalletFiles, AnAddressIsNotUsedUpIfTheFileCannotBeWritten) {
    const auto path = std::filesystem::path{host.path()}.replace_filename(std::string(255, 'w'));
    std::filesystem::copy(host.path(), path);
    keys::Keyring keyring = host.file().keyring();
    WalletDatabase database =
        WalletDatabase::open(database_beside(host.path()), host.path()).value();
    EXPECT_THAT(issue_address(path, &database, keyring).error().what, HasSubstr("cannot write"));
    EXPECT_EQ(issue_address(host.path(), &database, keyring).value(), WalletHost::address(1));
}

TEST_F(WalletFiles, TheStoresCountHoldsBeyondTheKeysOfAnOldFile) {
    keys::WalletFile wide = host.words();
    wide.gap_limit = 200;
    host.restart(wide);
    host.unlock();
    for (std::uint32_t i = 1; i < 130; ++i) ASSERT_EQ(issue(), i);
    host.lose_database();
    host.restart(wide);
    EXPECT_THAT(host.wallet().issue_address().error().what, HasSubstr("no unused key"));
    host.unlock();
    EXPECT_EQ(issue(), 130U);
}

TEST_F(WalletFiles, ADifferentWalletIsNeitherOverwrittenNorMixedIn) {
    const keys::WalletFile other =
        keys::make_wallet_file(host.parameters().genesis_hash, keys::keyring_of(8),
                               keys::secret_of(8), "x", keys::cheap_lock())
            .value();
    write(other);
    EXPECT_THAT(host.wallet().issue_address().error().what, HasSubstr("has other keys"));
    EXPECT_EQ(host.file(), other);
    EXPECT_THAT(host.try_restart(other).error().what,
                HasSubstr("is the database of another wallet"));
    keys::WalletFile foreign = host.words();
    foreign.genesis.bytes[0] ^= 1U;
    EXPECT_THAT(host.try_restart(foreign).error().what, HasSubstr("another network"));
}

TEST_F(WalletFiles, AnUnlockedWalletTakesNoKeyThatWasInsertedIntoItsFile) {
    keys::WalletFile forged = host.file();
    forged.keys.back().keys.push_back(host.stranger().public_key);
    write(forged);
    EXPECT_FALSE(host.wallet().issue_address());
    EXPECT_FALSE(host.wallet().keyring().path_of(host.stranger().owner));
    host.wallet().lock();
    forged = host.words();
    forged.keys = host.wallet().keyring().keys();
    forged.keys.back().keys.push_back(host.stranger().public_key);
    write(forged);
    const auto seed = unsealed_seed(host.wallet().file(), WalletHost::password);
    EXPECT_FALSE(host.wallet().unlock(*seed, seconds(1)));
}

TEST_F(WalletFiles, AnOldCopyOfTheDatabaseIsNoticed) {
    const std::filesystem::path database = database_beside(host.path());
    host.stop();
    std::filesystem::copy(database, host.path() + ".old");
    host.restart();
    EXPECT_TRUE(host.wallet().set_label({}, "later"));
    host.restart();
    EXPECT_FALSE(host.wallet().database_warning());
    host.stop();
    std::filesystem::rename(host.path() + ".old", database);
    host.restart();
    EXPECT_TRUE(host.wallet().database_warning());
}

TEST_F(WalletFiles, LabelsSurviveARestartAndTheLatestCounts) {
    const LabelSubject subject{LabelKind::address, WalletHost::address(1).bytes};
    const std::string odd{"o'\0; DROP TABLE labels", 22};
    EXPECT_TRUE(host.wallet().set_label(subject, "first"));
    EXPECT_TRUE(host.wallet().set_label(subject, odd));
    host.restart();
    EXPECT_EQ(host.wallet().label(subject), odd);
    EXPECT_TRUE(host.wallet().set_label(subject, ""));
    host.restart();
    EXPECT_EQ(host.wallet().label(subject), "");
}

TEST_F(WalletFiles, ADamagedOrLaterDatabaseIsRefused) {
    for (const auto& [change, error] : std::map<std::string, std::string>{
             {"UPDATE transactions SET bytes = substr(bytes, 2)", "is damaged"},
             {"UPDATE transactions SET id = zeroblob(32)", "is damaged"},
             {"UPDATE transactions SET spent = x'01'", "is damaged"},
             {"UPDATE sightings SET block = x'01'", "is damaged"},
             {"UPDATE public_keys SET keys = x'01'", "is damaged"},
             {"UPDATE sightings SET height = -1", "is damaged"},
             {"UPDATE key_counts SET issued = 5000", "is damaged"},
             {"UPDATE marks SET work = x'01'", "is damaged"},
             {"UPDATE progress SET genesis = randomblob(32)", "for another network"},
             {"PRAGMA application_id = 1", "is no wallet database"},
             {"PRAGMA user_version = 2", "has version 2"}}) {
        change_database(change);
        EXPECT_THAT(host.try_restart(host.words()).error().what, HasSubstr(error)) << change;
        host.lose_database();
        host.restart();
    }
}

}  // namespace
}  // namespace bezant::node
