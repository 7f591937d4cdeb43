// SPDX-License-Identifier: Apache-2.0
// Freed memory goes back to the system although small things that are still in use lie between.
#include "cli/common/memory.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <memory>
#include <vector>

#include "core/base/random.hpp"

namespace bezant::cli {
namespace {

std::size_t resident_bytes() {
    constexpr std::size_t page_bytes = 4096;
    std::size_t all = 0;
    std::size_t resident = 0;
    std::ifstream{"/proc/self/statm"} >> all >> resident;
    return resident * page_bytes;
}

TEST(Memory, IsReturnedAlthoughSmallPartsAreInUse) {
#ifndef BEZANT_MIMALLOC
    GTEST_SKIP() << "the program is built without mimalloc";
#endif
    constexpr std::size_t bytes_used = 200'000'000;
    constexpr std::size_t bytes_left = 20'000'000;
    keep_freed_memory_for(std::chrono::hours{1});
    Random random{1};
    const std::size_t before = resident_bytes();
    std::vector<std::unique_ptr<char[]>> kept;
    std::vector<std::unique_ptr<char[]>> freed;
    for (std::size_t sum = 0; sum < bytes_used;) {
        const std::size_t bytes = std::size_t{16} << random.below(16);
        auto& block = (random.chance(1, 1'000) ? kept : freed).emplace_back(new char[bytes]);
        std::fill_n(block.get(), bytes, 'x');
        sum += bytes;
    }
    freed.clear();
    EXPECT_GT(resident_bytes(), before + bytes_used / 2) << "it is kept for reuse at first";
    return_freed_memory();
    EXPECT_LT(resident_bytes(), before + bytes_left);
}

}  // namespace
}  // namespace bezant::cli
