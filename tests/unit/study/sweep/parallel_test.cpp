// SPDX-License-Identifier: Apache-2.0
#include "study/sweep/parallel.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <mutex>
#include <set>
#include <thread>

namespace bezant::sweep {
namespace {

TEST(ParallelMap, ReturnsResultsInOrder) {
    for (const unsigned threads : {1U, 3U}) {
        const auto squares = parallel_map(100, threads, [](std::size_t i) { return i * i; });
        ASSERT_EQ(squares.size(), 100U);
        for (std::size_t i = 0; i < squares.size(); ++i) EXPECT_EQ(squares[i], i * i);
    }
    EXPECT_TRUE(parallel_map(0, 2, [](std::size_t i) { return i; }).empty());
}

TEST(ParallelMap, UsesTheGivenNumberOfThreads) {
    std::mutex mutex;
    std::set<std::thread::id> seen;
    std::atomic<unsigned> here = 0;
    on_threads(3, [&](unsigned) {
        ++here;
        while (here < 3) std::this_thread::yield();
        const std::scoped_lock lock{mutex};
        seen.insert(std::this_thread::get_id());
    });
    EXPECT_EQ(seen.size(), 3U);
}

}  // namespace
}  // namespace bezant::sweep
