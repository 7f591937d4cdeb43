// SPDX-License-Identifier: Apache-2.0
// A store that lacks a file, or whose recovery was interrupted, has all its data or is refused.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "node/store/database.hpp"
#include "node/store/store_marks.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/unit/node/store/crashed_copy.hpp"
#include "tests/unit/node/store/is_damage.hpp"

namespace bezant::store {
namespace {

using test::copy_as_crashed;
using test::names_in;
using testing::HasSubstr;

class Recovery : public testing::Test {
protected:
    /// Writes the next record to three families. Blocks go to blob files.
    void write_next(Database& database, std::size_t bytes = 1'000) {
        Database::Batch batch{database};
        const std::string key = std::to_string(written++);
        batch.put(Family::blocks, as_bytes(key), Bytes(bytes, 1));
        batch.put(Family::coins, as_bytes(key), Bytes(10, 2));
        batch.put(Family::bans, as_bytes(key), Bytes(10, 3));
        ASSERT_TRUE(database.write(std::move(batch)));
    }
    void run_and_stop() {
        auto database = Database::open(store).value();
        write_next(database);
    }
    void run_and_crash() {
        auto database = Database::open(store).value();
        write_next(database);
        copy_as_crashed(store, crashed);
    }
    /// Leaves a store in `crashed` whose last write is incomplete, and returns the name of its log.
    std::string crash_in_a_write(int whole_writes) {
        {
            auto database = Database::open(store).value();
            for (int i = 0; i <= whole_writes; ++i) write_next(database);
            copy_as_crashed(store, crashed);
        }
        --written;
        const std::string log = names_in(crashed, ".log").back();
        std::fstream{crashed + "/" + log}.seekp(-100, std::ios::end) << std::string(100, 0);
        return log;
    }

    /// Returns why a copy of the store is refused. If it is not, it must have all records.
    [[nodiscard]] std::optional<std::string> refusal_of(const std::string& original,
                                                        Access access) const {
        copy_as_crashed(original, folder.file("opened"));
        const auto database = Database::open(folder.file("opened"), {.access = access});
        if (!database) {
            EXPECT_TRUE(test::is_damage(database)) << database.error().what;
            EXPECT_FALSE(Database::open(folder.file("opened"))) << "a second attempt succeeds";
            return database.error().what;
        }
        for (int i = 0; i < written; ++i) {
            for (const Family family : {Family::blocks, Family::coins, Family::bans})
                EXPECT_TRUE(database->get(family, as_bytes(std::to_string(i)))) << "record " << i;
        }
        return std::nullopt;
    }
    void expect_whole(const std::string& original) const {
        for (const Access access : {Access::read, Access::write})
            EXPECT_EQ(refusal_of(original, access), std::nullopt);
    }
    void expect_refused(const std::string& original, const std::string& words) const {
        for (const Access access : {Access::read, Access::write})
            EXPECT_THAT(refusal_of(original, access).value_or(""), HasSubstr(words));
    }

    /// Removes each file in turn. Returns the extensions of those that were missed.
    [[nodiscard]] std::set<std::string> files_needed_by(const std::string& original) const {
        std::set<std::string> needed;
        for (const std::string& name : names_in(original, "")) {
            SCOPED_TRACE(name);
            copy_as_crashed(original, changed);
            std::filesystem::remove(changed + "/" + name);
            if (!refusal_of(changed, Access::read)) {
                expect_whole(changed);
                continue;
            }
            expect_refused(changed, name);
            needed.insert(std::filesystem::path{name}.extension());
        }
        return needed;
    }

    const test::TemporaryFolder folder;
    const std::string store = folder.file("store");
    const std::string crashed = folder.file("crashed");
    const std::string changed = folder.file("changed");
    int written = 0;
};

TEST_F(Recovery, AMissingFileIsHarmlessOrNamedAfterAStop) {
    run_and_stop();
    run_and_stop();
    EXPECT_THAT(files_needed_by(store), testing::ElementsAre("", ".blob", ".closed", ".sst"));
}

TEST_F(Recovery, AMissingFileIsHarmlessOrNamedAfterACrash) {
    run_and_stop();
    run_and_crash();
    EXPECT_THAT(files_needed_by(crashed), testing::ElementsAre("", ".blob", ".log", ".sst"));
}

TEST_F(Recovery, AMissingFileIsHarmlessOrNamedAfterACrashInTheFirstRun) {
    run_and_crash();
    EXPECT_THAT(files_needed_by(crashed), testing::ElementsAre("", ".log"));
}

// Families go into tables one by one, and each time RocksDB begins another log.
TEST_F(Recovery, AMissingFileIsHarmlessOrNamedAmongSeveralLogs) {
    auto database = Database::open(store, {.write_buffer_bytes = 2'000'000}).value();
    do {
        ASSERT_LT(written, 100);
        write_next(database, 300'000);
        copy_as_crashed(store, crashed);
    } while (names_in(crashed, ".log").size() < 2);
    EXPECT_THAT(files_needed_by(crashed), testing::Contains(".log"));
}

// RocksDB opens only some of its tables at the start.
TEST_F(Recovery, AMissingTableIsNamedAmongMany) {
    for (int run = 0; run < 3; ++run) run_and_stop();
    for (const std::string& table : names_in(store, ".sst")) {
        copy_as_crashed(store, changed);
        std::filesystem::remove(changed + "/" + table);
        const auto database = Database::open(changed, {.open_files_max = 20});
        ASSERT_FALSE(database);
        EXPECT_THAT(database.error().what, HasSubstr(table));
    }
}

TEST_F(Recovery, AStoreWithoutMarksOpensButNotWithoutItsLog) {
    run_and_stop();
    run_and_crash();
    for (const std::string& mark : names_in(crashed, ".expected"))
        std::filesystem::remove(crashed + "/" + mark);
    expect_whole(crashed);
    for (const std::string& log : names_in(crashed, ".log"))
        std::filesystem::remove(crashed + "/" + log);
    expect_refused(crashed, ".log, which has the newest data, is missing");
}

// A program that does not know the marks leaves them behind.
TEST_F(Recovery, MarksOfAnEarlierRunAreHarmless) {
    run_and_crash();
    const std::string mark = names_in(crashed, ".expected").front();
    run_and_crash();
    std::ofstream{crashed + "/" + mark}.close();
    expect_whole(crashed);
}

TEST_F(Recovery, ABlobFileThatIsCutOffIsNamed) {
    run_and_stop();
    const std::string blob = names_in(store, ".blob").front();
    std::filesystem::resize_file(store + "/" + blob, 500);
    expect_refused(store, blob + " has 500 bytes");
}

TEST_F(Recovery, ADamagedNameOfTheManifestIsNotQuoted) {
    run_and_stop();
    std::ofstream{store + "/CURRENT"} << "MANIFEST\xad-000005\n";
    expect_refused(store, "(the file CURRENT names no manifest)");
}

TEST_F(Recovery, AManifestThatIsCutOffAfterAStopIsNamed) {
    run_and_stop();
    std::string name;
    std::getline(std::ifstream{store + "/CURRENT"}, name);
    const std::string manifest = store + "/" + name;
    std::filesystem::resize_file(manifest, std::filesystem::file_size(manifest) - 3);
    expect_refused(store, name);
}

// A loss of power left half a record at the end of the manifest, and RocksDB refused the store.
TEST_F(Recovery, NothingIsAppendedToTheManifestInUse) {
    std::filesystem::path before;
    {
        auto database = Database::open(store).value();
        write_next(database);
        before = manifest_of(store);
    }
    ASSERT_FALSE(names_in(store, ".sst").empty());
    EXPECT_NE(manifest_of(store), before);
    expect_whole(store);
}

// A recovery begins a new log, with an empty write, before it gives up the torn one.
TEST_F(Recovery, MayBeInterruptedAgainAndAgain) {
    for (const int whole_writes : {0, 2}) {
        run_and_stop();
        crash_in_a_write(whole_writes);
        for (const std::uintmax_t bytes : {19U, 0U, 3U, 10U, 19U}) {
            SCOPED_TRACE(testing::Message{} << whole_writes << " writes, " << bytes << " bytes");
            copy_as_crashed(crashed, changed);
            const auto recovered = Database::open(changed).value();
            EXPECT_TRUE(recovered.was_torn());
            const std::string log = "/" + names_in(changed, ".log").back();
            std::filesystem::copy(changed + log, crashed + log);
            std::filesystem::resize_file(
                crashed + log, std::min(bytes, std::filesystem::file_size(crashed + log)));
            expect_whole(crashed);
        }
    }
}

TEST_F(Recovery, ATornLogIsDamageOnlyIfChangesFollowAndItIsNeeded) {
    const std::string torn = crash_in_a_write(2);
    copy_as_crashed(crashed, store);
    auto recovered = Database::open(store).value();
    write_next(recovered);
    copy_as_crashed(store, changed);
    std::filesystem::copy(crashed + "/" + torn, changed + "/" + torn);
    expect_whole(changed);

    const std::string later = "/" + names_in(store, ".log").back();
    std::filesystem::copy(store + later, crashed + later);
    expect_refused(crashed, torn);
    std::filesystem::resize_file(crashed + "/" + torn, 1'500);
    expect_refused(crashed, torn);
}

}  // namespace
}  // namespace bezant::store
