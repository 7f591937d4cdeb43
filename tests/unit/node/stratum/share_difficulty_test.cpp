// SPDX-License-Identifier: Apache-2.0
#include "node/stratum/share_difficulty.hpp"

#include <gtest/gtest.h>

#include <cmath>

#include "core/base/hex.hpp"
#include "core/ledger/target.hpp"
#include "node/stratum/difficulty_control.hpp"

namespace bezant::test {
namespace {

using stratum::DifficultyControl;
using stratum::ShareDifficulty;

/// The target that cpuminer computes from a difficulty (its diff_to_target), with floating-point
/// numbers.
Uint256 target_as_programs_have_it(double difficulty) {
    unsigned word = 6;
    for (; word > 0 && difficulty > 1.0; --word) difficulty /= 4'294'967'296.0;
    const auto mantissa = static_cast<std::uint64_t>(4'294'901'760.0 / difficulty);
    return Uint256{mantissa} << (32 * word);
}

TEST(ShareDifficulty, HasTheSameTargetAsInMiningPrograms) {
    for (int exponent = ShareDifficulty::exponent_min; exponent <= ShareDifficulty::exponent_max;
         ++exponent) {
        const auto difficulty = ShareDifficulty::of_exponent(exponent);
        EXPECT_EQ(difficulty.value(), std::ldexp(1.0, exponent));
        EXPECT_EQ(difficulty.target(), target_as_programs_have_it(difficulty.value())) << exponent;
    }
}

TEST(ShareDifficulty, OneIsBitcoinsEasiestBlock) {
    EXPECT_EQ(ShareDifficulty{}.value(), 1);
    EXPECT_EQ(ShareDifficulty{}.target(), target_from_compact(CompactTarget{0x1d00ffff}));
}

TEST(ShareDifficulty, BelowATargetIncludesAllHashesThatMeetIt) {
    for (const std::uint32_t compact :
         {0x207fffffU, 0x1f068db8U, 0x1f00ffffU, 0x1d00ffffU, 0x1d00fffeU, 0x17034219U}) {
        const Uint256 target = target_from_compact(CompactTarget{compact}).value();
        const auto difficulty = ShareDifficulty::below(target);
        EXPECT_GE(difficulty.target(), target);
        EXPECT_LT(ShareDifficulty::of_exponent(difficulty.exponent() + 1).target(), target);
    }
    EXPECT_EQ(ShareDifficulty::below(Uint256::max()).exponent(), ShareDifficulty::exponent_min);
}

TEST(ShareDifficulty, IsRoundedDownToAPowerOfTwo) {
    EXPECT_EQ(ShareDifficulty::at_most(1).exponent(), 0);
    EXPECT_EQ(ShareDifficulty::at_most(1'000).exponent(), 9);
    EXPECT_EQ(ShareDifficulty::at_most(0.3).exponent(), -2);
    EXPECT_EQ(ShareDifficulty::at_most(0).exponent(), ShareDifficulty::exponent_min);
    EXPECT_EQ(ShareDifficulty::at_most(1e300).exponent(), ShareDifficulty::exponent_max);
}

class Control : public testing::Test {
protected:
    /// Simulates shares at this interval for some time. The difficulty is adjusted every ten
    /// seconds, and at once if it is flooded.
    void run(Duration interval, Duration length) {
        const Time end = now + length;
        for (Time next_adjustment = now + seconds(10); now < end;) {
            now = now + interval;
            control.count_share();
            if (now < next_adjustment && !control.is_flooded(now)) continue;
            control.adjust(now, highest);
            next_adjustment = now + seconds(10);
        }
    }

    Time now = from_unix_seconds(1'000'000);
    ShareDifficulty highest = ShareDifficulty::of_exponent(63);
    DifficultyControl control{now, ShareDifficulty::of_exponent(0)};
};

TEST_F(Control, StaysIfSharesArriveAsIntended) {
    run(seconds(5), seconds(600));
    EXPECT_EQ(control.current().exponent(), 0);
}

TEST_F(Control, AdaptsToAnyHashRate) {
    for (const int start : {-20, 0, 20}) {
        for (const int rate : {-15, -3, 0, 4, 12}) {  // shares of difficulty 1 in 5 s: 2^rate
            control = DifficultyControl{now, ShareDifficulty::of_exponent(start)};
            for (int turns = 0; turns < 60; ++turns) {
                const int spare = rate - control.current().exponent();  // shares in 5 s: 2^spare
                now = now + seconds(10);
                const std::int64_t shares =
                    spare > 6 ? 200 : static_cast<std::int64_t>(std::ldexp(2.0, spare));
                for (std::int64_t i = 0; i < shares; ++i) control.count_share();
                control.adjust(now, highest);
            }
            EXPECT_NEAR(control.current().exponent(), rate, 1) << start << " " << rate;
        }
    }
}

TEST_F(Control, RisesAtOnceInAFlood) {
    run(milliseconds(1), milliseconds(200));
    EXPECT_GE(control.current().exponent(), 10);
}

TEST_F(Control, NeverExceedsTheDifficultyOfABlock) {
    highest = ShareDifficulty::of_exponent(3);
    run(milliseconds(1), seconds(1));
    EXPECT_EQ(control.current(), highest);
    for (int i = 0; i < 1'000; ++i) control.count_share();
    EXPECT_FALSE(control.is_flooded(now)) << "the difficulty cannot rise";
    highest = ShareDifficulty::of_exponent(-3);
    control.adjust(now, highest);
    EXPECT_EQ(control.current(), highest);
}

TEST_F(Control, SurvivesAClockThatIsSetBack) {
    for (int i = 0; i < 100; ++i) control.count_share();
    control.adjust(now - seconds(3'600), highest);
    EXPECT_EQ(control.current().exponent(), 0);
    now = now - seconds(3'600);
    run(seconds(5), seconds(100));
    EXPECT_EQ(control.current().exponent(), 0);
}

TEST_F(Control, ChangesByExactlyTheFactorOnceThereAreEnoughSharesOrTime) {
    const auto exponent_after = [&](std::int64_t shares, Duration passed) {
        control = DifficultyControl{now, ShareDifficulty::of_exponent(0)};
        for (; shares > 0; --shares) control.count_share();
        const bool is_flooded = control.is_flooded(now + passed);
        control.adjust(now + passed, highest);
        return std::pair{control.current().exponent(), is_flooded};
    };
    EXPECT_EQ(exponent_after(39, seconds(10)), std::pair(0, false));
    EXPECT_EQ(exponent_after(40, seconds(10)), std::pair(4, true));
    EXPECT_EQ(exponent_after(40, seconds(100)), std::pair(1, false));
    EXPECT_EQ(exponent_after(40, {}), std::pair(27, true));
    EXPECT_EQ(exponent_after(1, seconds(19)), std::pair(0, false));
    EXPECT_EQ(exponent_after(1, seconds(20)), std::pair(-2, false));
}

}  // namespace
}  // namespace bezant::test
