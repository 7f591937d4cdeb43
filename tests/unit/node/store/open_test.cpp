// SPDX-License-Identifier: Apache-2.0
// An unusable store is refused with an error that helps, and is not changed.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rocksdb/db.h>

#include <fstream>
#include <functional>
#include <stdexcept>

#include "core/ledger/parameters.hpp"
#include "node/store/opened_database.hpp"
#include "node/store/stored_ledger.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::store {
namespace {

using test::TemporaryFolder;
using testing::HasSubstr;

const Parameters& local() {
    static const Parameters parameters = built_in_parameters("local").value();
    return parameters;
}

/// Opens the folder, which must be refused, and returns the error.
Error refusal(const std::string& folder, const Parameters& parameters = local()) {
    auto opened = StoredLedger::open(folder, parameters);
    EXPECT_FALSE(opened) << "it should be refused";
    return opened ? Error{} : opened.error();
}

void make_store(const std::string& folder) {
    ASSERT_TRUE(StoredLedger::open(folder, local()).has_value());
}

void put_meta(const std::string& folder, ByteView key, ByteView value) {
    auto database = Database::open(folder).value();
    Database::Batch batch{database};
    batch.put(Family::meta, key, value);
    ASSERT_TRUE(database.write(std::move(batch)));
}

TEST(OpeningAStore, CreatesOneThatCanBeOpenedAgain) {
    const TemporaryFolder folder;
    const std::string store = folder.file("a/b/store");
    for (int opening = 0; opening < 2; ++opening) {
        const auto ledger = StoredLedger::open(store, local()).value();
        EXPECT_EQ(ledger->tip(), local().genesis_hash);
        EXPECT_EQ(ledger->block(local().genesis_hash), local().genesis);
    }
}

TEST(OpeningAStore, IsPossibleForOneProcessAtATime) {
    const TemporaryFolder folder;
    const auto first = StoredLedger::open(folder.file("store"), local()).value();
    const Error error = refusal(folder.file("store"));
    EXPECT_EQ(error.kind, ErrorKind::environment);
    EXPECT_THAT(error.what, HasSubstr(folder.file("store")));
    EXPECT_THAT(error.what, HasSubstr("is in use by another process"));
}

TEST(OpeningAStore, GivesTheCallersAdviceOnlyIfItIsInUse) {
    const TemporaryFolder folder;
    const auto advice = [&] {
        const auto opened = StoredLedger::open_to_read(
            folder.file("store"), {.advice_if_in_use = [] { return std::string{"ask the node"}; }});
        return opened ? "opened" : opened.error().advice;
    };
    EXPECT_EQ(advice(), "");
    const auto first = StoredLedger::open(folder.file("store"), local()).value();
    EXPECT_EQ(advice(), "ask the node");
}

TEST(OpeningAStore, OfAnotherNetworkIsRefused) {
    const TemporaryFolder folder;
    make_store(folder.file("store"));
    const Error error = refusal(folder.file("store"), built_in_parameters("test").value());
    EXPECT_EQ(error.kind, ErrorKind::input);
    EXPECT_THAT(error.what, HasSubstr("another network than \"test\""));
}

TEST(OpeningAStore, ALaterFormatIsRefused) {
    const TemporaryFolder folder;
    make_store(folder.file("store"));
    put_meta(folder.file("store"), meta_format(), Bytes{4, 0, 0, 0});
    const Error error = refusal(folder.file("store"));
    EXPECT_EQ(error.kind, ErrorKind::input);
    EXPECT_THAT(error.what, HasSubstr("update Bezant"));
}

/// Changes the families of a database directly.
void change_families(
    const std::string& folder,
    const std::function<rocksdb::Status(rocksdb::DB&, rocksdb::ColumnFamilyHandle&)>& change) {
    std::vector<std::string> names;
    ASSERT_TRUE(rocksdb::DB::ListColumnFamilies({}, folder, &names).ok());
    std::vector<rocksdb::ColumnFamilyDescriptor> descriptors;
    for (const std::string& name : names)
        descriptors.emplace_back(name, rocksdb::ColumnFamilyOptions{});
    OpenedDatabase opened = nullptr;
    std::vector<rocksdb::ColumnFamilyHandle*> families;
    ASSERT_TRUE(rocksdb::DB::Open({}, folder, descriptors, &families, &opened).ok());
    const std::unique_ptr<rocksdb::DB> database{std::move(opened)};
    ASSERT_TRUE(change(*database, *families.back()).ok());
    for (rocksdb::ColumnFamilyHandle* family : families)
        ASSERT_TRUE(database->DestroyColumnFamilyHandle(family).ok());
}

TEST(OpeningAStore, WithoutTheLatestFamilyIsAccepted) {
    const TemporaryFolder folder;
    make_store(folder.file("store"));
    change_families(folder.file("store"),
                    [](rocksdb::DB& database, rocksdb::ColumnFamilyHandle& last) {
                        EXPECT_EQ(last.GetName(), "address_index");
                        return database.DropColumnFamily(&last);
                    });
    const auto ledger = StoredLedger::open(folder.file("store"), local()).value();
    EXPECT_EQ(ledger->block(local().genesis_hash), local().genesis);
    EXPECT_FALSE(ledger->database().get(Family::address_index, as_bytes("key")));
}

TEST(OpeningAStore, WithAFamilyOfALaterVersionIsRefused) {
    const TemporaryFolder folder;
    make_store(folder.file("store"));
    change_families(folder.file("store"), [](rocksdb::DB& database, rocksdb::ColumnFamilyHandle&) {
        rocksdb::ColumnFamilyHandle* added = nullptr;
        auto status = database.CreateColumnFamily({}, "of_a_later_version", &added);
        if (status.ok()) status = database.DestroyColumnFamilyHandle(added);
        return status;
    });
    const Error error = refusal(folder.file("store"));
    EXPECT_EQ(error.kind, ErrorKind::input);
    EXPECT_THAT(error.what, HasSubstr("update Bezant"));
}

// If a process is killed while it creates its store, the folder must remain usable.
TEST(OpeningAStore, ThatWasNeverFinishedIsCreatedAgain) {
    const TemporaryFolder folder;
    make_store(folder.file("store"));
    for (const auto& entry : std::filesystem::directory_iterator{folder.file("store")}) {
        const std::string name = entry.path().filename();
        if (name == "CURRENT" || entry.path().has_extension())
            std::filesystem::remove(entry.path());
    }
    make_store(folder.file("store"));
}

TEST(OpeningAStore, LeavesAFolderWithOtherFilesAlone) {
    const TemporaryFolder folder;
    std::ofstream{folder.file("letter.txt")} << "dear diary";
    const Error error = refusal(folder.path());
    EXPECT_EQ(error.kind, ErrorKind::input);
    EXPECT_THAT(error.what, HasSubstr("other files"));
    EXPECT_EQ(std::distance(std::filesystem::directory_iterator{folder.path()}, {}), 1);
}

TEST(OpeningAStore, RefusesAFileInItsPlace) {
    const TemporaryFolder folder;
    std::ofstream{folder.file("store")} << "not a folder";
    EXPECT_EQ(refusal(folder.file("store")).kind, ErrorKind::environment);
}

TEST(OpeningAStore, RefusesADamagedOne) {
    const TemporaryFolder folder;
    make_store(folder.file("store"));
    for (const auto& entry : std::filesystem::directory_iterator{folder.file("store")}) {
        if (!entry.path().filename().string().starts_with("MANIFEST")) continue;
        std::fstream file{entry.path(), std::ios::in | std::ios::out | std::ios::binary};
        file.seekp(20);
        file << "damage";
    }
    const Error error = refusal(folder.file("store"));
    EXPECT_EQ(error.kind, ErrorKind::input);
    EXPECT_THAT(error.what, HasSubstr("move the folder away"));
}

struct Reported : std::runtime_error {
    using std::runtime_error::runtime_error;
};

// RocksDB's iterators skip a table that cannot be opened, and report success.
TEST(ReadingAStore, DoesNotSkipATableThatCannotBeOpened) {
    const TemporaryFolder folder;
    const std::string store = folder.file("store");
    constexpr int few = 20;  // with so few, tables are opened only when they are read
    for (const std::string_view ban : {"a", "b", "c", "d", "e", "f"}) {
        auto database = Database::open(store, {.open_files_max = few}).value();
        Database::Batch batch{database};
        batch.put(Family::bans, as_bytes(ban), as_bytes("ban"));
        ASSERT_TRUE(database.write(std::move(batch)));
    }
    const auto scan = [&] {
        const auto database =
            Database::open(store, {.open_files_max = few,
                                   .failed = [](const std::string& text) { throw Reported{text}; }})
                .value();
        int found = 0;
        database.scan(Family::bans, [&](ByteView, ByteView) { return ++found > 0; });
        return found;
    };
    ASSERT_EQ(scan(), 6);
    std::vector<std::filesystem::path> tables;
    for (const auto& entry : std::filesystem::directory_iterator{store})
        if (entry.path().extension() == ".sst") tables.push_back(entry.path());
    std::ranges::sort(tables);
    std::fstream file{tables[tables.size() / 2], std::ios::in | std::ios::out | std::ios::binary};
    file.seekp(-8, std::ios::end);  // in the number that identifies a table
    file << "damage";
    file.close();
    EXPECT_THROW(scan(), Reported);
}

TEST(ReadingAStore, ReportsADamagedRecordToTheOperator) {
    const TemporaryFolder folder;
    const auto ledger =
        StoredLedger::open(folder.file("store"), local(),
                           {.failed = [](const std::string& text) { throw Reported{text}; }})
            .value();
    const OutPoint outpoint{.transaction = {}, .index = 7};
    Database::Batch batch{ledger->database()};
    batch.put(Family::coins, coin_key(outpoint), Bytes{1, 2, 3});
    ASSERT_TRUE(ledger->database().write(std::move(batch)));
    try {
        (void)ledger->coin(outpoint);
        ADD_FAILURE() << "a damaged record was returned";
    } catch (const Reported& reported) {
        EXPECT_THAT(reported.what(), HasSubstr("is damaged (height at byte 0"));
        EXPECT_THAT(reported.what(), HasSubstr("move the folder away"));
    }
}

}  // namespace
}  // namespace bezant::store
