// SPDX-License-Identifier: Apache-2.0
// What the files in a store's folder say about it before it is opened.
#include "node/store/folder_state.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "node/store/log_state.hpp"
#include "node/store/store_marks.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::store {
namespace {

class FolderOfAStore : public testing::Test {
protected:
    FolderOfAStore() {
        make("CURRENT", "MANIFEST-1\n");
        make("MANIFEST-1");
    }
    void make(const std::string& name, const std::string& content = {}) const {
        std::ofstream{folder.file(name), std::ios::binary} << content;
    }
    [[nodiscard]] FolderState state() const { return state_of_folder(folder.path()); }
    [[nodiscard]] static std::string noise(std::size_t bytes) { return std::string(bytes, '\xff'); }

    const test::TemporaryFolder folder;
    const std::string empty_write{"\x05\x2b\x28\x43\0\0\1", 7};
};

TEST_F(FolderOfAStore, MayHaveATornEndOnlyInTheChangedLogWithTheHighestNumber) {
    LogErrors expected;
    for (const int number : {8, 11, 6, 13, 9, 12, 7, 10}) {
        const std::string name = std::to_string(number) + ".log";
        make(name, noise(20));
        if (number != 13) expected[name].what = "the file " + name + " has an invalid record";
    }
    make("14.log", noise(19));  // no longer than a write without changes
    EXPECT_EQ(state().log_errors, expected);
    EXPECT_TRUE(state().is_torn);
}

TEST_F(FolderOfAStore, HasLostALogThatIsMissingOrEmptyAgainstItsMark) {
    make("2.expected");
    make("3.expected", "1");
    make("3.log");
    make("4.expected");
    make("4.log");
    EXPECT_EQ(state().log_errors,
              (LogErrors{{"2.log", {.what = "the file 2.log is missing", .is_missing = true}},
                         {"3.log", {.what = "the file 3.log was emptied"}}}));
    EXPECT_FALSE(state().is_torn);
}

TEST_F(FolderOfAStore, HasADamagedLogOnlyIfValidRecordsRunFromAnErrorToTheEnd) {
    const auto state_with = [&](const std::string& content) {
        make("2.log", content);
        return state_of_log(folder.file("2.log"));
    };
    EXPECT_EQ(state_with(noise(9) + empty_write), LogState::damaged);
    EXPECT_EQ(state_with(noise(9) + empty_write + noise(6)), LogState::damaged);
    EXPECT_EQ(state_with(noise(9) + empty_write + noise(7)), LogState::torn);
    EXPECT_EQ(state_with(noise(32'768 + 9) + empty_write), LogState::torn) << "one search only";
}

TEST_F(FolderOfAStore, HasADamagedLogIfOnlyTheLengthOfItsLastRecordIsWrong) {
    std::string record = empty_write;
    record[4] = '\1';
    make("2.log", record);
    EXPECT_EQ(state_of_log(folder.file("2.log")), LogState::damaged);
}

TEST_F(FolderOfAStore, IsDamagedWithoutTheManifestThatCurrentNames) {
    make("CURRENT", "MANIFEST-2\n");
    EXPECT_EQ(state().damage, missing_file("MANIFEST-2"));
}

TEST_F(FolderOfAStore, HasAWholeLogIfItEndsWithThePaddingOfABlock) {
    std::string log;
    while (log.size() + empty_write.size() <= 32'768) log += empty_write;
    log.resize(32'768);
    make("2.log", log);
    EXPECT_EQ(state_of_log(folder.file("2.log")), LogState::whole);
}

TEST_F(FolderOfAStore, IsADatabaseWithoutCurrentOnlyIfItHasData) {
    std::filesystem::remove(folder.file("CURRENT"));
    EXPECT_FALSE(is_database(folder.path()));
    make("2.sst");
    EXPECT_EQ(state().damage, missing_file("CURRENT"));
}

TEST_F(FolderOfAStore, IsNotDamagedIfCurrentOnlyCannotBeOpened) {
    make("2.sst");
    std::filesystem::remove(folder.file("CURRENT"));
    std::filesystem::create_symlink("CURRENT", folder.file("CURRENT"));
    EXPECT_EQ(state().damage, std::nullopt);
}

TEST_F(FolderOfAStore, CannotBeMadeBelowAFile) {
    const auto error = make_folder(folder.file("CURRENT/store"));
    ASSERT_TRUE(error);
    EXPECT_EQ(error->kind, ErrorKind::environment);
    EXPECT_TRUE(error->what.contains("cannot be created or read")) << error->what;
}

TEST_F(FolderOfAStore, StillExpectsItsLogsIfItCannotBeMarkedAsClosed) {
    make("2.log");
    make("2.expected");
    std::filesystem::create_directory(folder.file("MANIFEST-1.closed"));
    mark_closed(folder.path());
    EXPECT_TRUE(std::filesystem::exists(folder.file("2.log")));
    EXPECT_TRUE(std::filesystem::exists(folder.file("2.expected")));
}

}  // namespace
}  // namespace bezant::store
