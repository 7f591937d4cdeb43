// SPDX-License-Identifier: Apache-2.0
// The temporary folder in which a replay keeps its copy of a store.
#include "node/record/replay_folder.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>

#include "tests/support/temporary_folder.hpp"

namespace bezant::node {
namespace {

TEST(FolderOfAReplay, LinksTablesAndBlobsCopiesTheRestAndIsRemovedAtTheEnd) {
    const test::TemporaryFolder original;
    for (const char* name : {"1.sst", "2.blob", "3.log"})
        std::ofstream{original.file(name)} << name;
    std::filesystem::path place;
    {
        const ReplayFolder folder = ReplayFolder::make().value();
        place = folder.store();
        ASSERT_TRUE(folder.take_store(original.path()));
        EXPECT_EQ(std::filesystem::hard_link_count(place / "1.sst"), 2U);
        EXPECT_EQ(std::filesystem::hard_link_count(place / "2.blob"), 2U);
        EXPECT_EQ(std::filesystem::hard_link_count(place / "3.log"), 1U);
    }
    EXPECT_FALSE(std::filesystem::exists(place.parent_path()));
}

TEST(FolderOfAReplay, ReportsAStoreThatCannotBeCopiedOrOpened) {
    const test::TemporaryFolder beside;
    const std::filesystem::path original = beside.path() / "record.store" / "store";
    std::filesystem::create_directories(original / "no file");
    std::ofstream{original / "CURRENT"} << "nonsense";
    RecordStart start{};
    start.store.blocks = 1;
    const auto refusal = [&] {
        const ReplayFolder folder = ReplayFolder::make().value();
        const auto opened = open_recorded_store(beside.path() / "record", start, folder);
        return opened ? std::string{} : opened.error().what;
    };
    EXPECT_TRUE(refusal().contains("cannot copy the store")) << refusal();
    std::filesystem::remove(original / "no file");
    EXPECT_TRUE(refusal().contains("is damaged")) << refusal();
}

TEST(FolderOfAReplay, IsNeededToReplay) {
    const test::TemporaryFolder folder;
    const Bytes head = FrameChain{}.head();
    std::ofstream{folder.file("record")} << std::string{head.begin(), head.end()};
    std::string no_room = folder.path();  // a path can have 4,095 bytes
    while (no_room.size() < 4'090) no_room += "/.";
    const char* const set = std::getenv("TMPDIR");
    const std::string before = set == nullptr ? "" : set;
    for (const std::string& place : {folder.file("missing"), no_room}) {
        setenv("TMPDIR", place.c_str(), 1);
        ReplayWatcher nobody;
        const auto report = replay({.file = folder.file("record")}, nobody);
        EXPECT_TRUE(!report && report.error().what.contains("cannot make a folder"));
    }
    EXPECT_EQ(set == nullptr ? unsetenv("TMPDIR") : setenv("TMPDIR", before.c_str(), 1), 0);
}

}  // namespace
}  // namespace bezant::node
