// SPDX-License-Identifier: Apache-2.0
// The schedule for small networks, under miners that come, go and lie. Figures are medians over
// seeds.
#include "core/rules/realtime.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <vector>

#include "core/base/random.hpp"
#include "core/rules/header_rules.hpp"

namespace bezant {
namespace {

Parameters realtime_rules(std::uint32_t interval) {
    Parameters rules = built_in_parameters("test").value();
    rules.schedule = TargetSchedule::realtime;
    rules.proof_of_work = ProofOfWork::sampled;
    rules.target_limit = compact_from_target(Uint256::max());
    rules.genesis.header.target = compact_from_target(Uint256::power_of_two(226));
    rules.block_interval_seconds = interval;
    rules.half_life_seconds = realtime_half_life_blocks * interval;
    rules.future_seconds_max = realtime_future_seconds(interval);
    return rules;
}

/// A chain without forks. Times are in block intervals, and work is in blocks of the first target.
class MinedChain {
public:
    struct Found {
        double at = 0;
        double work = 0;
        bool by_liar = false;
    };

    MinedChain(const Parameters& rules, std::uint64_t seed) : rules_(rules), random_(seed) {}

    /// As real miners do, they date a block when they begin it, and begin again after an interval
    /// at most. A tenth of them add `lie` to the time.
    std::vector<Found> mine(double length, double rate, double lie = 0) {
        std::vector<Found> found;
        for (const double start = now_; now_ < start + length;) {
            const double honest = wait_for(work_at(now_) / rate / 0.9);
            const double lying = wait_for(work_at(now_ + lie) / rate / 0.1);
            const double dated = now_ + (lying < honest ? lie : 0);
            now_ += std::min({honest, lying, 1.0});
            if (std::min(honest, lying) < 1)
                found.push_back({now_ - start, add(dated), lying < honest});
        }
        return found;
    }
    void pause(double length) { now_ += length; }
    /// Adds a block at once, and returns its work.
    double add_now() { return add(now_); }

private:
    double wait_for(double mean) {
        return mean * static_cast<double>(random_.exponential(seconds(1)).microseconds) / 1e6;
    }
    [[nodiscard]] std::int64_t gap_at(double time) const {
        return std::max<std::int64_t>(
            0, static_cast<std::int64_t>(time * rules_.block_interval_seconds) - tip_time_);
    }
    [[nodiscard]] double work_at(double time) const {
        return 0x1p226 / target_from_compact(realtime_target(state_, gap_at(time), rules_))
                             .value()
                             .to_double();
    }
    double add(double time) {
        const double work = work_at(time);
        state_ = state_after(state_, gap_at(time), rules_);
        tip_time_ += gap_at(time);
        return work;
    }

    const Parameters& rules_;
    Random random_;
    RealtimeState state_;
    std::int64_t tip_time_ = 0;
    double now_ = 0;
};

class RealtimeSchedule : public testing::TestWithParam<std::uint32_t> {
protected:
    [[nodiscard]] double median(const auto& measure) const {
        std::vector<double> figures;
        for (std::uint64_t seed = 0; seed < 21; ++seed) {
            MinedChain chain{rules_, seed};
            chain.mine(50, 1);
            figures.push_back(static_cast<double>(measure(chain)));
        }
        std::ranges::sort(figures);
        return figures[figures.size() / 2];
    }
    static void expect_at_most(double target, double figure, const std::string& what) {
        std::cout << GetParam() << " s: " << what << ": " << figure << " (at most " << target
                  << ")\n";
        EXPECT_LE(figure, target) << what;
    }

    Parameters rules_ = realtime_rules(GetParam());
};

INSTANTIATE_TEST_SUITE_P(Intervals, RealtimeSchedule, testing::Values(2U, 60U));

TEST_P(RealtimeSchedule, PausesBringNoStormOfEasyBlocks) {
    double most_blocks = 0;
    double most_undone = 0;
    for (const int pauses : {1, 3, 8, 30}) {
        for (const double length : {5, 13, 17, 30, 70, 3'840}) {
            const auto after_pauses = [&](MinedChain& chain, double intervals) {
                for (int i = 0; i < pauses; ++i) {
                    chain.add_now();
                    chain.pause(length);
                }
                return chain.mine(intervals, 1);
            };
            most_blocks = std::max(most_blocks, median([&](MinedChain& chain) {
                                       return after_pauses(chain, 100).size();
                                   }));
            most_undone = std::max(most_undone, median([&](MinedChain& chain) {
                                       double work = 0;
                                       return std::ranges::count_if(
                                           after_pauses(chain, 10), [&](const auto& block) {
                                               return (work += block.work) < 2;
                                           });
                                   }));
        }
    }
    expect_at_most(150, most_blocks, "blocks in 100 intervals after the worst pauses");
    expect_at_most(10, most_undone, "of these, undone by two older blocks");
}

TEST_P(RealtimeSchedule, ThePaceReturnsAfterAFastMinerHasLeft) {
    for (const int rate : {10, 30, 100, 10'000}) {
        const auto after_visit = [&](MinedChain& chain) {
            chain.mine(100, rate);
            return chain.mine(400, 1);
        };
        expect_at_most(50, median([&](MinedChain& chain) { return after_visit(chain).at(0).at; }),
                       "intervals to a block after the hash rate times " + std::to_string(rate));
        expect_at_most(300, median([&](MinedChain& chain) {
                           const auto blocks = after_visit(chain);
                           for (std::size_t i = 0; i + 10 < blocks.size(); ++i)
                               if (blocks[i + 10].at - blocks[i].at < 20) return blocks[i].at;
                           return 400.0;
                       }),
                       "until ten blocks take less than twenty");
    }
}

TEST_P(RealtimeSchedule, FalseTimesChangeNeitherPaceNorShare) {
    const double limit = static_cast<double>(rules_.future_seconds_max) / GetParam();
    for (const double lie : {0.0, limit, -1'000.0}) {
        const double blocks =
            median([&](MinedChain& chain) { return chain.mine(2'000, 1, lie).size(); });
        expect_at_most(2, std::abs(blocks / 20 - 100),
                       "% off the interval with a lie of " + std::to_string(lie));
        expect_at_most(12, 100 / blocks * median([&](MinedChain& chain) {
                               return std::ranges::count_if(chain.mine(2'000, 1, lie),
                                                            &MinedChain::Found::by_liar);
                           }),
                       "% of the blocks for a liar with 10 %");
    }
}

TEST_P(RealtimeSchedule, NoChoiceOfTimesGainsMoreThanThreeBlocksAnInterval) {
    Random random{GetParam()};
    for (const std::uint32_t half_life : {2U, 24U, 100U, 1'000U}) {
        rules_.half_life_seconds = half_life * GetParam();
        RealtimeState state;
        std::int64_t allowed = 0;
        for (int runs = 0; runs < 50; ++runs) {
            const std::int64_t gap = random.between(0, random.chance(1, 2) ? 3 : 90) * GetParam();
            for (auto left = random.between(1, half_life + 8); left > 0; --left) {
                state = state_after(state, gap, rules_);
                allowed += 3 * gap - GetParam();
                ASSERT_LE(state.lag + state.provisional_lag, allowed);
            }
        }
    }
}

TEST(RealtimeHeader, MayTakeTheEasingOfItsTimeAndNoMore) {
    const Parameters rules = realtime_rules(60);
    const ParentContext parent{.height = Height{20}, .time = 10'000, .median_time_past = 10'000};
    const auto verdict = [&](std::uint32_t time, unsigned bits) -> std::string_view {
        BlockHeader header = rules.genesis.header;
        header.time = time;
        header.target = compact_from_target(Uint256::power_of_two(bits));
        const auto valid = check_header(header, parent, rules);
        return valid ? "valid" : to_text(valid.error().reason);
    };
    EXPECT_EQ(verdict(9'999, 226), "time_too_early");
    EXPECT_EQ(verdict(10'000, 226), "valid");
    EXPECT_EQ(verdict(10'839, 227), "wrong_target");
    EXPECT_EQ(verdict(10'840, 227), "valid");
    EXPECT_EQ(verdict(10'899, 228), "wrong_target");
    for (const unsigned bits : {226U, 227U, 228U}) EXPECT_EQ(verdict(10'900, bits), "valid");
    EXPECT_EQ(verdict(10'900, 225), "wrong_target");
    EXPECT_EQ(verdict(UINT32_MAX, 255), "valid");
}

}  // namespace
}  // namespace bezant
