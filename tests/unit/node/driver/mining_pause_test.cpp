// SPDX-License-Identifier: Apache-2.0
#include "node/driver/mining_pause.hpp"

#include <gtest/gtest.h>

namespace bezant::node {
namespace {

TEST(MiningPause, HeadersWithoutTheirBlocksStopMinersOnceAndBriefly) {
    MiningPause pause{10};
    const Time start = from_unix_seconds(1'000);
    pause.note(3, start);
    EXPECT_EQ(pause.end(), start + seconds(3));
    for (int second = 3; second < 100; ++second) {
        pause.note(second % 2 == 0 ? 3 : 0, start + seconds(second));
        EXPECT_LE(pause.end(), start + seconds(second));
    }
}

TEST(MiningPause, LastsWhileBlocksArriveFastAndEndsSoonAfter) {
    MiningPause pause{10};
    Time now = from_unix_seconds(1'000);
    for (std::uint64_t heights = UINT32_MAX; heights < UINT32_MAX + 100ULL; ++heights) {
        pause.note(heights, now);
        EXPECT_EQ(pause.end(), now + MiningPause::length_max);
        now = now + seconds(1);
    }
}

}  // namespace
}  // namespace bezant::node
