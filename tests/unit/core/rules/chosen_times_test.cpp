// SPDX-License-Identifier: Apache-2.0
// A miner chooses the times of its blocks. Hill climbing looks for times that break an invariant of
// docs/design/consensus.md. It knows nothing of a schedule but the targets that the rules give.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <iostream>
#include <numeric>
#include <vector>

#include "core/base/random.hpp"
#include "core/rules/bounded.hpp"
#include "core/rules/header_rules.hpp"

namespace bezant {
namespace {

Parameters club_rules(TargetSchedule schedule, std::uint32_t interval = 60,
                      std::uint32_t half_life_blocks = realtime_half_life_blocks,
                      std::uint64_t hashes = 600'000'000) {
    Parameters rules = built_in_parameters("test").value();
    rules.schedule = schedule;
    rules.genesis.header.target = compact_from_target(Uint256::max() / Uint256{hashes});
    // The floor must hold by the schedule alone.
    rules.target_limit = compact_from_target(Uint256::max());
    rules.block_interval_seconds = interval;
    rules.half_life_seconds = half_life_blocks * interval;
    rules.future_seconds_max = realtime_future_seconds(interval);
    return rules;
}

/// A branch from the genesis block. Work is in blocks of the first target, and time in intervals.
class DatedBranch {
public:
    explicit DatedBranch(const Parameters& rules)
        : rules_(rules), first_(value_of(rules.first_target())) {}

    /// Adds a block with the easiest target that this gap allows.
    void add(std::uint32_t gap) {
        last_[blocks_++ % last_.size()] = cost_at(gap);
        work_ += last_[(blocks_ - 1) % last_.size()];
        time_ += gap / interval();
        parent_.realtime = state_after(parent_.realtime, gap, rules_);
    }

    [[nodiscard]] bool is_affordable() const { return work_ < 1e12; }

    /// The work of the next block, as a multiple of a block at the fork and the work so far.
    double leap() { return cost_at(0) / (1 + work_); }
    /// How many times as cheap as the first the last six blocks were.
    double cheapness() { return 6 / std::reduce(last_.begin(), last_.end()); }
    /// The intervals that the expected hash rate loses in its next 100 blocks, for each of work.
    double delay() {
        const double paid = 1 + work_;
        double lost = 0;
        for (int block = 0; block < 100; ++block) {
            const double time = time_of_next_block();
            lost += time - 1;
            add(static_cast<std::uint32_t>(std::ceil(std::min(time, 1e4) * interval())));
        }
        return lost / paid;
    }
    /// The blocks that neither the time nor a rise of the difficulty explains, in half lives.
    double storm() {
        return (static_cast<double>(blocks_) - time_) * interval() / rules_.half_life_seconds -
               std::log2(cost_at(0));
    }

private:
    static double value_of(CompactTarget target) {
        return std::ldexp(target.value & 0xff'ffffU, 8 * static_cast<int>(target.value >> 24U));
    }
    [[nodiscard]] double interval() const { return rules_.block_interval_seconds; }
    [[nodiscard]] double cost_at(std::uint32_t gap) const {
        return first_ / value_of(easiest_target(parent_, gap, rules_));
    }
    [[nodiscard]] double time_of_next_block() const {
        if (cost_at(0) == cost_at(UINT32_MAX)) return cost_at(0);
        double left = 1;
        for (std::uint32_t waited = 0;; ++waited) {
            const double cost = cost_at(waited * rules_.block_interval_seconds);
            if (left * cost <= 1) return waited + left * cost;
            left -= 1 / cost;
        }
    }

    const Parameters& rules_;
    double first_;
    ParentContext parent_{};  ///< its time stays 0, so a child's time is its gap
    std::array<double, 6> last_{1, 1, 1, 1, 1, 1};
    std::size_t blocks_ = 0;
    double work_ = 0;
    double time_ = 0;
};

using BranchMeasure = double (DatedBranch::*)();

class TimeSearch {
public:
    TimeSearch(const Parameters& rules, BranchMeasure measure, std::uint64_t seed)
        : rules_(rules), measure_(measure), random_(seed) {}

    /// Returns the highest measure among so many branches, or the first above `enough`. It starts
    /// anew when it makes no progress, and seldom climbs from a measure below 1.
    double climb(std::uint64_t branches, double enough) {
        double best = 0;
        while (tried < branches && best <= enough) {
            Times times;
            for (Stretch& stretch : times) stretch = draw_stretch();
            double score = score_of(times);
            const double promising = random_.chance(1, 500) ? 0 : 1;
            for (int left = 3; left > 0 && tried < branches && score <= enough; --left) {
                const Times next = mutated(times);
                const double next_score = score_of(next);
                if (next_score > std::max(promising, 1.01 * score)) left = 300;
                if (next_score < score) continue;
                times = next;
                score = next_score;
            }
            best = std::max(best, score);
        }
        return best;
    }

    std::uint64_t tried = 0;

private:
    /// Some blocks with one gap and some with another, repeated.
    struct Stretch {
        std::array<std::uint32_t, 2> gaps{};
        std::array<std::uint32_t, 2> counts{};
        std::uint32_t repeats = 0;
    };
    using Times = std::array<Stretch, 3>;

    /// Each order of magnitude is equally likely.
    std::uint32_t draw(double most) {
        const double share = static_cast<double>(random_.below(1'000'000)) / 1e6;
        return static_cast<std::uint32_t>(std::pow(most + 1, share));
    }
    Stretch draw_stretch() {
        const double gap_max = 200.0 * rules_.block_interval_seconds;
        return {{draw(gap_max) - 1, draw(gap_max) - 1}, {draw(12), draw(12) - 1}, draw(200)};
    }
    Times mutated(Times times) {
        do {
            Stretch& stretch = random_.pick(times);
            const std::array numbers{&stretch.repeats, &random_.pick(stretch.gaps),
                                     &random_.pick(stretch.counts)};
            std::uint32_t& number = *random_.pick(numbers);
            const std::uint32_t step = draw(number + 1.0);
            number = random_.chance(1, 2) ? std::min(number + step, 1U << 30U)
                                          : number - std::min(number, step);
            if (random_.chance(1, 8)) stretch = draw_stretch();
        } while (random_.chance(1, 2));
        return times;
    }
    double score_of(const Times& times) {
        constexpr std::uint64_t blocks_max = 6'000;
        ++tried;
        DatedBranch branch{rules_};
        for (const Stretch& each : times) {
            const std::uint64_t period = each.counts[0] + each.counts[1];
            const std::uint64_t blocks = std::min(period * each.repeats, blocks_max);
            for (std::uint64_t block = 0; block < blocks && branch.is_affordable(); ++block)
                branch.add(each.gaps[block % period < each.counts[0] ? 0 : 1]);
        }
        return (branch.*measure_)();
    }

    const Parameters& rules_;
    BranchMeasure measure_;
    Random random_;
};

struct Invariant {
    const char* name;
    BranchMeasure measure;
    double bound;   ///< with 0.1 % for rounding
    double breach;  ///< what the search must reach with `realtime`
};

constexpr std::array<Invariant, 4> invariants{{
    {"leap", &DatedBranch::leap, 1.001, 720},               // one block undoes half a day
    {"cheapness", &DatedBranch::cheapness, 16.016, 2.4e8},  // six confirmations for 15 hashes
    {"delay", &DatedBranch::delay, 1.001, 7'000},           // every block waits for an hour
    {"storm", &DatedBranch::storm, 0.001, 15},              // 360 blocks too many
}};

/// Returns how many branches the search needs to break `realtime`.
std::uint64_t effort_to_break(const Invariant& invariant) {
    const Parameters rules = club_rules(TargetSchedule::realtime);
    TimeSearch search{rules, invariant.measure, 1};
    EXPECT_GT(search.climb(200'000, invariant.breach), invariant.breach) << invariant.name;
    return search.tried;
}

TEST(ChosenTimes, BreakRealtimeButNotBoundedWithAHundredTimesTheEffort) {
    const Parameters rules = club_rules(TargetSchedule::bounded);
    for (const Invariant& each : invariants) {
        const std::uint64_t effort = effort_to_break(each);
        const double worst = TimeSearch{rules, each.measure, 1}.climb(
            100 * std::max<std::uint64_t>(effort, 100), each.bound);
        EXPECT_LE(worst, each.bound) << each.name;
        std::cout << each.name << ": realtime passes " << each.breach << " after " << effort
                  << " branches; bounded reaches " << worst << '\n';
    }
}

TEST(ChosenTimes, BreakNoInvariantOfAnyBoundedNetwork) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        Random random{seed};
        const std::array intervals{1U, 2U, 7U, 60U, 600U, 86'400U};
        const std::array half_lives{2U, 3U, 12U, 24U, 288U, 10'000U};
        const std::uint32_t interval = random.pick(intervals);
        const std::uint32_t half_life = random.pick(half_lives);
        const Parameters rules = club_rules(TargetSchedule::bounded, interval, half_life,
                                            17 + random.below(std::uint64_t{1} << 3 * seed));
        for (const Invariant& each : invariants) {
            EXPECT_LE(TimeSearch(rules, each.measure, seed).climb(100, each.bound), each.bound)
                << each.name << " with seed " << seed;
        }
    }
}

}  // namespace
}  // namespace bezant
