// SPDX-License-Identifier: Apache-2.0
// The file system of a store: its lock, the errors that it records, and the marks of its logs.
#include "node/store/store_files.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <tuple>

#include "tests/support/full_disk.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::store {
namespace {

class FilesOfAStore : public testing::Test {
protected:
    struct FailedWrite {
        int error;
    };

    rocksdb::IOStatus create(const std::string& path) {
        return files.NewWritableFile(path, {}, &written, nullptr);
    }
    rocksdb::IOStatus open_log(const std::string& name) {
        std::unique_ptr<rocksdb::FSSequentialFile> file;
        return files.NewSequentialFile(folder.file(name), {}, &file, nullptr);
    }
    rocksdb::IOStatus open_table(const std::string& name) {
        std::unique_ptr<rocksdb::FSRandomAccessFile> file;
        return files.NewRandomAccessFile(folder.file(name), {}, &file, nullptr);
    }
    std::vector<std::string> listing(const std::string& path) {
        std::vector<std::string> names;
        EXPECT_TRUE(files.GetChildren(path, {}, &names, nullptr).ok());
        return names;
    }
    /// Returns the error that the owner is told of when a write to a new file fails, or 0.
    int report_of_failed_write(const std::string& path) {
        EXPECT_TRUE(create(path).ok());
        try {
            const test::FullDisk full{0};
            return written->Append("data", {}, nullptr).ok() ? -1 : 0;
        } catch (const FailedWrite& failed) {
            return failed.error;
        }
    }

    const test::TemporaryFolder folder;
    const test::TemporaryFolder elsewhere;
    StoreFiles files{folder.path(), [](int error) { throw FailedWrite{error}; }};
    std::unique_ptr<rocksdb::FSWritableFile> written;
};

TEST_F(FilesOfAStore, AreSharedOnlyAmongReaders) {
    for (const Access first : {Access::write, Access::read}) {
        for (const Access second : {Access::write, Access::read}) {
            StoreFiles one{folder.path(), {}};
            StoreFiles other{folder.path(), {}};
            ASSERT_EQ(one.lock(first), 0);
            const bool only_read = first == Access::read && second == Access::read;
            EXPECT_EQ(other.lock(second), only_read ? 0 : EWOULDBLOCK);
        }
    }
}

TEST_F(FilesOfAStore, ReportAFailedWriteAtOnceUnlessItIsOfACopy) {
    EXPECT_EQ(report_of_failed_write(folder.file("1.sst")), EFBIG);
    EXPECT_EQ(report_of_failed_write(elsewhere.file("1.sst")), 0);
}

TEST_F(FilesOfAStore, KeepTheFirstErrorOfTheSystemExceptForMissingFiles) {
    EXPECT_FALSE(open_log("1.log").ok());
    EXPECT_EQ(files.first_error(), 0);
    std::filesystem::create_directory(folder.file("2.log"));
    EXPECT_FALSE(create(folder.file("2.log")).ok());
    EXPECT_FALSE(std::filesystem::exists(folder.file("2.expected")));
    std::filesystem::create_symlink("3.log", folder.file("3.log"));
    EXPECT_FALSE(open_log("3.log").ok());
    EXPECT_EQ(files.first_error(), EISDIR);
}

TEST_F(FilesOfAStore, NameTheFirstMissingTable) {
    EXPECT_TRUE(open_table("1.blob").IsPathNotFound());
    EXPECT_EQ(files.first_damage(), std::nullopt);
    EXPECT_TRUE(open_table("2.sst").IsCorruption());
    EXPECT_TRUE(open_table("3.sst").IsCorruption());
    EXPECT_EQ(files.first_damage(), missing_file("2.sst"));
}

TEST_F(FilesOfAStore, MarkALogAsLongAsItExistsAndAgainWhenItHasDataOnTheDisk) {
    const std::string mark = folder.file("7.expected");
    ASSERT_TRUE(create(folder.file("7.log")).ok());
    ASSERT_TRUE(written->Sync({}, nullptr).ok());
    ASSERT_TRUE(written->Append("data", {}, nullptr).ok());
    EXPECT_EQ(std::filesystem::file_size(mark), 0U);
    ASSERT_TRUE(written->Sync({}, nullptr).ok());
    EXPECT_EQ(std::filesystem::file_size(mark), 1U);
    ASSERT_TRUE(files.DeleteFile(folder.file("7.log"), {}, nullptr).ok());
    EXPECT_TRUE(std::filesystem::is_empty(folder.path()));
}

TEST_F(FilesOfAStore, ListAndRefuseLostLogsOnlyDuringTheRecovery) {
    std::ofstream{folder.file("1.log")} << "data";
    files.begin_recovery({{"1.log", Damage{"it is cut off"}}, {"2.log", Damage{"it is gone"}}});
    EXPECT_THAT(listing(folder.path()), testing::UnorderedElementsAre("1.log", "2.log"));
    EXPECT_THAT(listing(elsewhere.path()), testing::IsEmpty());
    EXPECT_TRUE(open_log("1.log").IsCorruption());
    EXPECT_EQ(files.first_damage(), Damage{"it is cut off"});
    files.end_recovery();
    EXPECT_THAT(listing(folder.path()), testing::ElementsAre("1.log"));
    EXPECT_TRUE(open_log("1.log").ok());
}

// The last byte of the properties is the sixth before the metaindex block.
TEST_F(FilesOfAStore, RefuseATableOfTheKnownFormWhosePropertiesAnnounceAHashIndex) {
    const std::string overlong = "\x86" + std::string(8, '\x80');
    const std::vector<std::tuple<std::string, std::size_t, char, bool>> tables{
        // the varint of the metaindex block, the byte with the bit, the version, the refusal
        {"\x06", 0, '\5', true},       {"\x07", 0, '\5', false}, {"\x80\x01", 122, '\5', true},
        {"\x85\x01", 127, '\5', true}, {"\x06", 0, '\6', false}, {overlong, 0, '\5', false}};
    for (const auto& [varint, marked, version, is_refused] : tables) {
        constexpr std::size_t footer = 200;
        std::string table(footer + 53, '\0');
        table[marked] = '\x80';
        table.replace(footer + 1, varint.size(), varint);
        table[footer + 41] = version;
        std::ofstream{folder.file("1.sst"), std::ios::binary} << table;
        EXPECT_EQ(open_table("1.sst").IsCorruption(), is_refused) << testing::PrintToString(varint);
    }
}

}  // namespace
}  // namespace bezant::store
