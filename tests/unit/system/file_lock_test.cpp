// SPDX-License-Identifier: Apache-2.0
#include "system/file_lock.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "system/private_file.hpp"
#include "tests/support/temporary_folder.hpp"

namespace bezant::system {
namespace {

class FileLocks : public testing::Test {
protected:
    FileLocks() { std::ofstream{path} << "0"; }

    [[nodiscard]] int number() const {
        int number = -1;
        std::ifstream{path} >> number;
        return number;
    }
    void add_one() const {
        const auto lock = FileLock::to_change(path);
        ASSERT_TRUE(lock);
        ASSERT_TRUE(write_private_file(path, as_bytes(std::to_string(number() + 1))));
    }

    const test::TemporaryFolder folder;
    const std::string path = folder.file("counter");
};

TEST_F(FileLocks, ConcurrentChangesAreNotLost) {
    std::vector<std::jthread> writers;
    for (int i = 0; i < 4; ++i) {
        writers.emplace_back([this] {
            for (int change = 0; change < 10; ++change) add_one();
        });
    }
    writers.clear();
    EXPECT_EQ(number(), 40);
}

TEST_F(FileLocks, AFileIsUsedByOneProcessAndChangedByAll) {
    std::filesystem::create_symlink("counter", folder.file("link"));
    std::optional user = FileLock::to_use(path).value();
    add_one();
    const auto second = FileLock::to_use(folder.file("link"));
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().what, folder.file("link") + " is in use by another node");
    user.reset();
    EXPECT_FALSE(is_taken(path + ".lock"));
    std::ofstream{path + ".lock"} << "of a process that was killed";
    EXPECT_TRUE(FileLock::to_use(path));
}

TEST_F(FileLocks, AMissingFileIsNamed) {
    const auto lock = FileLock::to_change(folder.file("gone"));
    ASSERT_FALSE(lock);
    EXPECT_EQ(lock.error().what,
              "cannot read " + folder.file("gone") + ": No such file or directory");
}

TEST_F(FileLocks, SymbolicLinksAreFollowed) {
    std::filesystem::create_directory(folder.file("sub"));
    std::filesystem::create_symlink("../counter", folder.file("sub/link"));
    std::filesystem::create_symlink("sub/link", folder.file("far"));
    std::filesystem::create_symlink("nowhere", folder.file("lost"));
    EXPECT_TRUE(std::filesystem::equivalent(resolve_links(folder.file("far")), path));
    EXPECT_EQ(resolve_links(folder.file("lost")), folder.file("nowhere"));
    EXPECT_EQ(resolve_links(path), path);
}

}  // namespace
}  // namespace bezant::system
