// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <span>
#include <vector>

#include "core/base/random.hpp"
#include "sim/attacks/theory/best_strategy.hpp"
#include "sim/attacks/theory/ideal_race.hpp"
#include "sim/attacks/theory/race_solver.hpp"
#include "sim/scenario.hpp"
#include "tests/seeds.hpp"

namespace bezant::sim {
namespace {

/// Selfish mining and its variants, alone and together.
std::vector<SelfishStrategy::Stubborn> all_variants() {
    std::vector<SelfishStrategy::Stubborn> variants;
    for (const bool in_lead : {false, true})
        for (const bool in_tie : {false, true})
            for (const std::uint32_t trail : {0U, 1U, 4U})
                variants.push_back({.in_lead = in_lead, .in_tie = in_tie, .trail = trail});
    return variants;
}

// The chain of states and the closed formula share no code.
TEST(RaceChain, AgreesWithTheClosedFormulaOfSelfishMining) {
    for (const double share : {0.0, 0.1, 0.25, 0.33, 0.4, 0.45, 0.49, 0.499}) {
        for (const double tie_share : {0.0, 0.25, 0.5, 1.0}) {
            const RaceOdds odds{share, tie_share};
            EXPECT_NEAR(SelfishStrategy{{}}.revenue(odds), selfish_revenue(odds), 1e-9)
                << share << ", " << tie_share;
        }
    }
}

// A race that never ends while the miner leads is lost in the end, however long it takes.
TEST(RaceChain, CountsRacesOfAnyLength) {
    const SelfishStrategy stubborn{{.in_lead = true, .in_tie = true}};
    EXPECT_NEAR(stubborn.revenue({.share = 0.45, .tie_share = 0}), 0, 1e-12);
    EXPECT_NEAR(stubborn.revenue({.share = 0.499, .tie_share = 0}), 0, 1e-9);
    EXPECT_NEAR(stubborn.revenue({.share = 0.45, .tie_share = 1}), 0.45 / 0.55, 1e-12)
        << "each of its blocks replaces one of the others";
}

TEST(SelfishRevenue, ExceedsTheShareFromTheThresholdOn) {
    for (const double tie_share : {0.0, 0.5, 0.9}) {
        const double threshold = selfish_threshold(tie_share);
        EXPECT_NEAR(selfish_revenue({threshold, tie_share}), threshold, 1e-12);
        EXPECT_LT(selfish_revenue({threshold - 0.01, tie_share}), threshold - 0.01);
        EXPECT_GT(selfish_revenue({threshold + 0.01, tie_share}), threshold + 0.01);
    }
}

/// Plays races block by block, which shares no code with the models. Returns the secret miner's
/// share of the settled blocks.
double play_race(const MiningStrategy& strategy, const RaceOdds& odds, std::uint64_t blocks,
                 std::uint64_t seed) {
    IdealRace race{odds, seed};
    for (std::uint64_t block = 0; block < blocks; ++block)
        race.act(strategy.choose(race.standing().state));
    return static_cast<double>(race.standing().won) / race.standing().settled;
}

/// The limit is five standard deviations, by the same bound as in tests of whole worlds. A false
/// alarm has a chance below 1e-5 for each case. Races grow longer with each block that a miner may
/// be behind.
TEST(MiningStrategy, EarnsInRacesPlayedBlockByBlockWhatItSays) {
    const std::uint64_t blocks = bezant::test::seeds_to_try(200'000);
    const double tolerance = 5 * std::sqrt(0.25 * 3 / static_cast<double>(blocks));
    std::uint64_t seed = 0;
    for (const RaceOdds odds : {RaceOdds{0.3, 0.2}, RaceOdds{0.35, 0.9}, RaceOdds{0.4, 0.5}}) {
        for (const SelfishStrategy::Stubborn& variant : all_variants()) {
            const SelfishStrategy rule{variant};
            EXPECT_NEAR(play_race(rule, odds, blocks, ++seed), rule.revenue(odds),
                        tolerance * std::sqrt(1.0 + variant.trail))
                << odds.share << ", " << odds.tie_share << ", " << variant.in_lead << variant.in_tie
                << variant.trail;
        }
        const BestStrategy best = best_strategy(odds);
        EXPECT_NEAR(play_race(*best.strategy, odds, blocks, ++seed), best.revenue, tolerance);
        EXPECT_NEAR(best.strategy->revenue(odds), best.revenue, 1e-9);
        const RaceOdds others{odds.share, odds.tie_share / 2};
        EXPECT_NEAR(play_race(*best.strategy, others, blocks, ++seed),
                    best.strategy->revenue(others), tolerance)
            << "where fewer side with it than it believed";
    }
}

/// The model of the paper's table 1, with every action in every state and no closed forms. A race
/// ends when one side has length_max blocks. Only for short races.
class PlainModel {
public:
    explicit PlainModel(const RaceOdds& odds) : odds_(odds), values_(size * size * 3) {}

    /// Returns what the best strategy gains with each block that is found, if a final block of the
    /// miner counts 1 - share, and one of the others -share (by value iteration).
    double gain(double share) {
        double least = 0;
        for (int sweep = 0; sweep < 3'000; ++sweep) {
            std::vector<double> next(values_.size());
            least = 1;
            for (std::uint32_t ours = 0; ours < size; ++ours)
                for (std::uint32_t theirs = 0; theirs < size; ++theirs)
                    for (std::uint32_t fork = 0; fork < 3; ++fork) {
                        const std::size_t at = index_of(ours, theirs, fork);
                        next[at] = best(ours, theirs, fork, share);
                        least = std::min(least, next[at] - values_[at]);
                    }
            const double base = next.front();
            for (double& value : next) value -= base;
            values_ = std::move(next);
        }
        return least;
    }

private:
    static constexpr std::uint32_t length_max = 24;
    static constexpr std::uint32_t size = length_max + 1;
    static constexpr std::uint32_t own = 0, of_others = 1, tie = 2;  // RaceFork

    static std::size_t index_of(std::uint32_t ours, std::uint32_t theirs, std::uint32_t fork) {
        return (ours * size + theirs) * 3 + fork;
    }
    [[nodiscard]] double at(std::uint32_t ours, std::uint32_t theirs, std::uint32_t fork) const {
        return values_[index_of(ours, theirs, fork)];
    }
    [[nodiscard]] double best(std::uint32_t ours, std::uint32_t theirs, std::uint32_t fork,
                              double share) const {
        const double us = odds_.share;
        const double others = 1 - us;
        double best = us * at(1, 0, own) + others * at(0, 1, of_others) - share * theirs;
        if (ours > theirs)
            best = std::max(best, us * at(ours - theirs, 0, own) +
                                      others * at(ours - theirs - 1, 1, of_others) +
                                      (1 - share) * (theirs + 1));
        if (ours == length_max || theirs == length_max) return best;
        if (fork != tie)
            best = std::max(
                best, us * at(ours + 1, theirs, own) + others * at(ours, theirs + 1, of_others));
        if (ours >= theirs && fork != own) {
            const double on_ours = others * odds_.tie_share;
            best = std::max(best,
                            us * at(ours + 1, theirs, tie) +
                                (others - on_ours) * at(ours, theirs + 1, of_others) +
                                on_ours * (at(ours - theirs, 1, of_others) + (1 - share) * theirs));
        }
        return best;
    }

    RaceOdds odds_;
    std::vector<double> values_;
};

// Leads of two and more are not in the solver's list, and some actions neither. The plain model has
// them all, and still finds nothing better.
TEST(BestStrategy, IsAsGoodAsTheBestWithEveryAction) {
    for (const RaceOdds odds : {RaceOdds{0.3, 0.0}, RaceOdds{0.25, 0.5}, RaceOdds{0.3, 0.9}}) {
        const double revenue = best_strategy(odds).revenue;
        EXPECT_LT(PlainModel{odds}.gain(revenue + 2e-5), 0) << odds.share << ", " << odds.tie_share;
        EXPECT_GT(PlainModel{odds}.gain(revenue - 2e-5), 0) << odds.share << ", " << odds.tie_share;
    }
}

// Sapirshtein, Sompolinsky, Zohar 2016, with no miner on the attacker's side in a tie.
TEST(BestStrategy, EarnsThePublishedOptimum) {
    struct Case {
        double share;
        double revenue;
        double precision;
    };
    for (const auto& [share, revenue, precision] :
         {Case{1.0 / 3, 0.3371, 1e-6}, Case{0.35, 0.3708, 1e-6}, Case{0.4, 0.4887, 1e-6},
          Case{0.45, 0.6701, 1e-6}, Case{0.475, 0.8083, 1e-5}}) {
        const BestStrategy best = best_strategy({.share = share, .tie_share = 0});
        EXPECT_NEAR(best.revenue, revenue, 5.1e-5) << share;
        EXPECT_GE(best.revenue_max, best.revenue) << share;
        EXPECT_LT(best.revenue_max - best.revenue, precision) << share;
    }
}

TEST(BestStrategy, LiesBetweenTheModelsWhateverTheirLimits) {
    for (const RaceOdds odds : {RaceOdds{0.4, 0.0}, RaceOdds{0.42, 0.3}, RaceOdds{0.35, 1.0}}) {
        const double revenue = best_strategy(odds).revenue;
        for (const std::uint32_t length : {1U, 2U, 5U, 12U, 40U}) {
            const RaceLimits limits{.theirs_max = length, .behind_max = std::min(length, 8U)};
            RaceTable table{limits};
            using Beyond = RaceSolver::Beyond;
            EXPECT_LE(RaceSolver(odds, limits, Beyond::ends).optimise(table), revenue + 1e-6);
            EXPECT_GE(RaceSolver(odds, limits, Beyond::favours).optimise(table), revenue - 1e-9);
        }
    }
}

TEST(BestStrategy, BeatsAllOthersAndIsHonestBelowTheThreshold) {
    for (const double share : {0.15, 0.3, 0.45}) {
        for (const double tie_share : {0.0, 0.5, 1.0}) {
            const RaceOdds odds{.share = share, .tie_share = tie_share};
            const double best = best_strategy(odds).revenue;
            EXPECT_GE(best, share - 1e-9);
            for (const SelfishStrategy::Stubborn& variant : all_variants())
                EXPECT_GE(best + 1e-6, SelfishStrategy{variant}.revenue(odds));
            const bool pays = share > 0.2 || tie_share > 0;
            if (!pays) {
                EXPECT_NEAR(best, share, 1e-9);
            }
        }
    }
}

TEST(SelfishStrategy, IsStubbornOnlyInTheStatesAskedFor) {
    const RaceState lead{.ours = 3, .theirs = 2, .fork = RaceFork::relevant};
    const RaceState tie{.ours = 2, .theirs = 1, .fork = RaceFork::active};
    const auto choose = [](bool in_lead, bool in_tie, const RaceState& state) {
        return SelfishStrategy{{in_lead, in_tie}}.choose(state);
    };
    EXPECT_EQ(choose(false, false, lead), RaceAction::overtake);
    EXPECT_EQ(choose(true, false, lead), RaceAction::match);
    EXPECT_EQ(choose(false, true, lead), RaceAction::overtake);
    EXPECT_EQ(choose(false, false, tie), RaceAction::overtake);
    EXPECT_EQ(choose(true, false, tie), RaceAction::overtake);
    EXPECT_EQ(choose(false, true, tie), RaceAction::wait);
    for (const bool stubborn : {false, true}) {
        EXPECT_EQ(choose(stubborn, stubborn, {0, 1, RaceFork::relevant}), RaceAction::adopt);
        EXPECT_EQ(choose(stubborn, stubborn, {1, 0, RaceFork::irrelevant}), RaceAction::wait);
        EXPECT_EQ(choose(stubborn, stubborn, {1, 1, RaceFork::relevant}), RaceAction::match);
        EXPECT_EQ(choose(stubborn, stubborn, {5, 2, RaceFork::relevant}), RaceAction::match);
    }
}

TEST(SelfishStrategy, GivesUpWhenItIsFurtherBehindThanItsTrail) {
    const SelfishStrategy patient{{.trail = 2}};
    EXPECT_EQ(patient.choose({1, 3, RaceFork::relevant}), RaceAction::wait);
    EXPECT_EQ(patient.choose({1, 4, RaceFork::relevant}), RaceAction::adopt);
    EXPECT_EQ(patient.choose({0, 1, RaceFork::relevant}), RaceAction::adopt) << "it has no block";
    EXPECT_EQ(patient.choose({3, 3, RaceFork::irrelevant}), RaceAction::wait) << "it caught up";
    EXPECT_EQ(patient.choose({4, 3, RaceFork::irrelevant}), RaceAction::overtake);
}

}  // namespace
}  // namespace bezant::sim
