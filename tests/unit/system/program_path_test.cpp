// SPDX-License-Identifier: Apache-2.0
#include "system/program_path.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "tests/support/temporary_folder.hpp"

namespace bezant::system {
namespace {

TEST(FindProgram, TakesTheFirstFileThatCanRunAndFollowsLinks) {
    namespace fs = std::filesystem;
    const test::TemporaryFolder folder;
    const fs::path top = fs::canonical(folder.path());
    std::string folders = top / "missing";
    for (const char* name : {"folder", "text", "link", "program"}) {
        fs::create_directory(top / name);
        folders += ":" + (top / name).string();
    }
    fs::create_directory(top / "folder/run");
    for (const char* name : {"text/run", "real", "program/run"}) std::ofstream{top / name} << "\n";
    for (const char* name : {"real", "program/run"})
        fs::permissions(top / name, fs::perms::owner_all);
    fs::create_symlink("../real", top / "link/run");

    EXPECT_EQ(find_program("run", folders), top / "real");
    EXPECT_EQ(find_program((top / "program/run").string(), folders), top / "program/run");
    EXPECT_EQ(find_program("other", folders), std::nullopt);
    EXPECT_EQ(find_program("", folders), std::nullopt);
}

}  // namespace
}  // namespace bezant::system
