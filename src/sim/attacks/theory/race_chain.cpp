// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/race_chain.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "core/base/check.hpp"
#include "sim/attacks/theory/linear_system.hpp"

namespace bezant::sim {

namespace {

/// The states. One block ahead there are three, by who found the last block (RaceFork). After these
/// follow one, two, … blocks behind.
enum State : std::size_t {
    first_ahead,     ///< the miner has found the first block of a race
    ahead_relevant,  ///< the others have found the last block
    ahead_active,    ///< the miner has found it in a tie
    ahead_irrelevant,
    tie_relevant,
    tie_irrelevant,
    states_before_trail,
};

std::size_t state_behind(std::size_t blocks) { return states_before_trail + blocks - 1; }

double sum_of_products(const std::vector<double>& left, const std::vector<double>& right) {
    return std::inner_product(left.begin(), left.end(), right.begin(), 0.0);
}

}  // namespace

RaceChain::RaceChain(const MiningStrategy& strategy, std::uint32_t trail, const RaceOdds& odds)
    : odds_(odds), lead_(odds), trail_(trail) {
    CHECK(odds.share < 0.5, "with half of all hash rate a race need never end");
    const auto one_ahead = [&](RaceFork fork) {
        if (strategy.choose({.ours = 3, .theirs = 2, .fork = fork}) != RaceAction::overtake)
            return ahead(fork != RaceFork::irrelevant);
        Step step{states_before_trail + trail_};
        step.won = step.new_won = 1;
        return step;
    };
    steps_ = {ahead(false),
              one_ahead(RaceFork::relevant),
              one_ahead(RaceFork::active),
              one_ahead(RaceFork::irrelevant),
              tie(true),
              tie(false)};
    for (std::size_t blocks = 1; blocks <= trail_; ++blocks) steps_.push_back(behind(blocks));
}

/// The miner is one block ahead and goes on. If it has answered the others' last block, some of
/// them mine on its own.
RaceChain::Step RaceChain::ahead(bool answered) const {
    Step step{states_before_trail + trail_};
    const double us = odds_.share;
    const double others = 1 - us;
    const double none_on_ours = answered ? lead_.none_on_ours : lead_.none_after_first;
    step.open[ahead_relevant] = us * none_on_ours;
    step.any[ahead_relevant] = us;
    step.heights[ahead_relevant] = us * lead_.open_mean;
    step.new_won = us * std::max(0.0, lead_.others_mean - lead_.open_mean);
    const double on_ours = answered ? others * odds_.tie_share : 0;
    step.open[tie_relevant] = others - on_ours;
    step.any[tie_relevant] = step.heights[tie_relevant] = others;
    step.won = us * std::max(0.0, 1 - none_on_ours) + on_ours;
    return step;
}

RaceChain::Step RaceChain::tie(bool answered) const {
    Step step{states_before_trail + trail_};
    const std::size_t next = answered ? ahead_active : ahead_irrelevant;
    step.open[next] = step.any[next] = odds_.share;
    const double others = 1 - odds_.share;
    step.won = answered ? others * odds_.tie_share : 0;
    step.new_lost = step.won;  // the new block is not the miner's, and the race is over
    fall_behind(step, 1, others - step.won);
    return step;
}

RaceChain::Step RaceChain::behind(std::size_t blocks) const {
    Step step{states_before_trail + trail_};
    const std::size_t next = blocks == 1 ? tie_irrelevant : state_behind(blocks - 1);
    step.open[next] = step.any[next] = odds_.share;
    fall_behind(step, blocks + 1, 1 - odds_.share);
    return step;
}

/// The others find a block, and the miner is now this many behind.
void RaceChain::fall_behind(Step& step, std::size_t blocks, double chance) const {
    if (blocks > trail_) {
        step.new_lost += chance;
        return;
    }
    const std::size_t next = state_behind(blocks);
    step.open[next] += chance;
    step.any[next] += chance;
    step.heights[next] += chance;
}

double RaceChain::revenue() const {
    std::vector<std::vector<double>> open;
    std::vector<std::vector<double>> any;
    std::vector<std::vector<double>> won;
    for (const Step& step : steps_) {
        open.push_back(step.open);
        any.push_back(step.any);
        won.push_back({step.won});
    }
    std::vector<double> wins;  // chance that the miner wins the heights that are open in a state
    for (const auto& chance : solve_returns(std::move(open), std::move(won)))
        wins.push_back(chance.front());
    std::vector<std::vector<double>> heights;  // the miner's, and all
    for (const Step& step : steps_) {
        const double all = std::accumulate(step.heights.begin(), step.heights.end(), 0.0);
        heights.push_back({step.new_won + sum_of_products(step.heights, wins),
                           step.new_won + step.new_lost + all});
    }
    const auto race = solve_returns(std::move(any), std::move(heights)).at(first_ahead);
    const double others = 1 - odds_.share;  // they find the first block, and the race is over
    return odds_.share * race[0] / (odds_.share * race[1] + others);
}

}  // namespace bezant::sim
