// SPDX-License-Identifier: Apache-2.0
#include "wallet/books/usual_work.hpp"

#include <gtest/gtest.h>

#include <cmath>

#include "core/base/random.hpp"
#include "tests/seeds.hpp"

namespace bezant {
namespace {

TEST(UsualWork, NoBlocksGiveSixConfirmationsForMuchLessThanTheWorkOfThree) {
    constexpr double before = 1e9;
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(200); ++seed) {
        Random random{seed};
        const std::int64_t dearest = random.between(0, 30);
        double usual = before;
        double work = 0;
        for (std::uint32_t blocks = 1; blocks < 20'000; ++blocks) {
            const double each = std::exp2(random.between(0, dearest));
            usual = usual_work_after(usual, each);
            work += each;
            if (weighed_confirmations(blocks, work, usual) < 6) continue;
            EXPECT_GT(work, 2.9 * before) << "seed " << seed;
            break;
        }
    }
}

TEST(UsualWork, ItFollowsALastingChangeOfTheDifficulty) {
    double usual = 1'000;
    for (int i = 0; i < 144; ++i) usual = usual_work_after(usual, 100'000);
    EXPECT_EQ(weighed_confirmations(6, 6'000, usual), 0U);
    usual = 4'000;
    for (int i = 0; i < 290; ++i) usual = usual_work_after(usual, 1'000);
    EXPECT_EQ(weighed_confirmations(6, 6'000, usual), 6U);
}

}  // namespace
}  // namespace bezant
