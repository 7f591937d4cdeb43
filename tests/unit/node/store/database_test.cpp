// SPDX-License-Identifier: Apache-2.0
// Reading and writing the records of a database, and what the operator is told when that fails.
#include "node/store/database.hpp"

#include <gtest/gtest.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "node/store/store_marks.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/node/store/crashed_copy.hpp"

namespace bezant::store {
namespace {

class ADatabase : public testing::Test {
protected:
    struct Told {
        std::string text;
    };

    [[nodiscard]] Database opened(Access access = Access::write, bool synced = false) const {
        return Database::open(store, {.synced = synced,
                                      .access = access,
                                      .failed = [](const std::string& text) { throw Told{text}; }})
            .value();
    }
    /// Returns a batch with the keys "a1", "a2" and "a3".
    static Database::Batch three_records(const Database& database, Family family) {
        Database::Batch batch{database};
        for (const std::string_view key : {"a1", "a2", "a3"})
            batch.put(family, as_bytes(key), Bytes(1'000, 1));
        return batch;
    }
    /// Makes a closed store with three records, and returns its file with this extension.
    [[nodiscard]] std::string file_of(Family family, const std::string& extension) const {
        std::filesystem::remove_all(store);
        {
            Database database = opened();
            EXPECT_TRUE(database.write(three_records(database, family)));
        }
        return store + "/" + test::names_in(store, extension).at(0);
    }
    static void damage_first_value(const std::string& file) {
        std::fstream{file}.seekp(500).put('x');
    }
    static std::string told_by(const std::function<void()>& action) {
        try {
            action();
        } catch (const Told& told) {
            return told.text;
        }
        return "nothing";
    }

    const test::TemporaryFolder folder;
    const std::string store = folder.file("store");
    int visits = 0;
    const std::function<bool(ByteView, ByteView)> visit_two = [this](ByteView, ByteView) {
        return ++visits % 2 != 0;
    };
};

TEST_F(ADatabase, IsScannedUntilTheVisitorHasEnough) {
    Database database = opened();
    ASSERT_TRUE(database.write(three_records(database, Family::bans)));
    database.scan(Family::bans, visit_two);
    EXPECT_EQ(visits, 2);
    database.scan_back(Family::bans, as_bytes("a"), as_bytes("a9"), visit_two);
    EXPECT_EQ(visits, 4);
}

TEST_F(ADatabase, ReadsAFamilyThatItLacksAsEmpty) {
    ASSERT_TRUE(opened().copy_to(folder.file("copy"), std::array{Family::bans}));
    const auto copy = Database::open(folder.file("copy"), {.access = Access::read}).value();
    EXPECT_FALSE(copy.get(Family::bans, as_bytes("a1")));
    copy.scan(Family::bans, visit_two);
    copy.scan_back(Family::bans, as_bytes("a"), as_bytes("a9"), visit_two);
    EXPECT_EQ(visits, 0);
    EXPECT_TRUE(copy.read_all());
}

TEST_F(ADatabase, CannotBeCopiedWithoutTheFactsAboutItself) {
    EXPECT_FALSE(opened().copy_to(folder.file("copy"), std::array{Family::meta}));
}

TEST_F(ADatabase, WaitsForTheDiskOnlyIfItIsSynced) {
    for (const bool synced : {false, true}) {
        Database database = opened(Access::write, synced);
        ASSERT_TRUE(database.write(three_records(database, Family::bans)));
        const std::string mark = store + "/" + test::names_in(store, ".expected").back();
        EXPECT_EQ(std::filesystem::file_size(mark), synced ? 1U : 0U);
        EXPECT_TRUE(test::names_in(store, ".closed").empty());
    }
}

TEST_F(ADatabase, ShowsAWriteOfAnotherThreadOnceItIsFinishedOrClosed) {
    {
        Database database = opened();
        database.begin_write(three_records(database, Family::bans));
        EXPECT_FALSE(database.get(Family::bans, as_bytes("a1")));
        ASSERT_TRUE(database.finish_write());
        EXPECT_TRUE(database.get(Family::bans, as_bytes("a1")));
        database.begin_write(three_records(database, Family::coins));
    }
    EXPECT_TRUE(is_marked_closed(store));
    EXPECT_TRUE(opened(Access::read).get(Family::coins, as_bytes("a1")));
}

TEST_F(ADatabase, IsReadAsItWasUntilAWriteOfAnotherThreadIsFinished) {
    Database database = opened();
    database.begin_write(three_records(database, Family::coins));
    ASSERT_TRUE(database.write(three_records(database, Family::bans)));
    EXPECT_FALSE(database.get(Family::bans, as_bytes("a1")));
    ASSERT_TRUE(database.finish_write());
    EXPECT_TRUE(database.get(Family::bans, as_bytes("a1")));
}

TEST_F(ADatabase, FindsADamagedBlobAndNamesItIfItIsABlock) {
    for (const Family family : {Family::blocks, Family::undo}) {
        damage_first_value(file_of(family, ".blob"));
        const Database database = opened(Access::read);
        EXPECT_FALSE(database.read_all());
        const std::string told = told_by([&] { (void)database.get(family, as_bytes("a1")); });
        EXPECT_TRUE(told.contains("is damaged")) << told;
        EXPECT_EQ(told.contains("block 3161 cannot be read"), family == Family::blocks) << told;
    }
}

TEST_F(ADatabase, ReportsADamagedTableWhenItIsScannedBack) {
    damage_first_value(file_of(Family::bans, ".sst"));
    const Database database = opened(Access::read);
    const std::string told = told_by(
        [&] { database.scan_back(Family::bans, as_bytes("a"), as_bytes("a9"), visit_two); });
    EXPECT_TRUE(told.contains("is damaged")) << told;
}

TEST_F(ADatabase, NamesAMissingBlob) {
    const std::filesystem::path blob = file_of(Family::blocks, ".blob");
    std::filesystem::remove(blob);
    const auto refused = Database::open(store, {.access = Access::read});
    ASSERT_FALSE(refused);
    EXPECT_TRUE(refused.error().what.contains(blob.filename().string() + " is missing"));
}

TEST_F(ADatabase, NamesALogThatWasEmptiedAfterACrash) {
    const std::string crashed = folder.file("crashed");
    Database database = opened(Access::write, true);
    ASSERT_TRUE(database.write(three_records(database, Family::bans)));
    test::copy_as_crashed(store, crashed);
    const std::string name = test::names_in(crashed, ".log").back();
    std::filesystem::resize_file(crashed + "/" + name, 0);
    const auto refused = Database::open(crashed, {.access = Access::read});
    ASSERT_FALSE(refused);
    EXPECT_TRUE(refused.error().what.contains("is damaged (the file " + name + " was emptied)"))
        << refused.error().what;
}

TEST_F(ADatabase, ReportsThatItsCopyHasABlobThatIsCutOff) {
    const std::string blob = file_of(Family::blocks, ".blob");
    const Database database = opened();
    std::filesystem::resize_file(blob, 100);
    const auto copied = database.copy_to(folder.file("copy"), {});
    ASSERT_FALSE(copied);
    EXPECT_TRUE(copied.error().what.contains(".blob has 100 bytes")) << copied.error().what;
}

TEST_F(ADatabase, DeletesALogWhoseWritesAreInTables) {
    (void)file_of(Family::bans, ".sst");
    EXPECT_TRUE(test::names_in(store, ".log").empty());
}

TEST_F(ADatabase, BlamesTheSystemForAFileThatCannotBeOpenedAndStaysAsItIs) {
    (void)file_of(Family::bans, ".sst");
    const std::string crashed = folder.file("crashed");
    {
        const Database database = opened();
        test::copy_as_crashed(store, crashed);
    }
    for (const std::string& stopped : {crashed, std::string{store}}) {
        std::filesystem::remove(stopped + "/CURRENT");
        std::filesystem::create_symlink("CURRENT", stopped + "/CURRENT");
        const auto before = test::lengths_in(stopped);
        const auto refused = Database::open(stopped);
        ASSERT_FALSE(refused) << stopped;
        EXPECT_EQ(refused.error().kind, ErrorKind::environment);
        EXPECT_TRUE(refused.error().what.contains(std::strerror(ELOOP))) << refused.error().what;
        EXPECT_EQ(test::lengths_in(stopped), before);
    }
}

TEST_F(ADatabase, BlamesTheDiskForAManifestThatOpensButCannotBeRead) {
    (void)opened();
    const std::filesystem::path manifest = manifest_of(store);
    std::filesystem::remove(manifest);
    std::filesystem::create_directory(manifest);
    const auto refused = Database::open(store, {.access = Access::read});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, ErrorKind::environment);
    EXPECT_TRUE(refused.error().what.contains("check the disk")) << refused.error().what;
}

TEST_F(ADatabase, BlamesTheDiskForAFailedWriteWithoutAKnownCause) {
    const Database database = opened();
    const std::string told = told_by([&] { database.exit_after_failed_write(); });
    EXPECT_TRUE(told.contains(std::strerror(EIO))) << told;
}

}  // namespace
}  // namespace bezant::store
