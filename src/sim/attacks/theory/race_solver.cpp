// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/theory/race_solver.hpp"

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"
#include "sim/attacks/theory/linear_system.hpp"

namespace bezant::sim {

namespace {

/// An action must be better by this much to be chosen before one that is listed earlier.
constexpr double tie_margin = 1e-10;
constexpr double share_precision = 1e-12;
constexpr int improvements_max = 100;

template <std::size_t size>
void add_part(std::array<double, size>& to, double chance, const std::array<double, size>& from) {
    for (std::size_t i = 0; i < size; ++i) to[i] += chance * from[i];
}

template <std::size_t size>
double value_of(const std::array<double, size>& left, const std::array<double, size>& right) {
    double sum = 0;
    for (std::size_t i = 0; i < size; ++i) sum += left[i] * right[i];
    return sum;
}

}  // namespace

std::size_t RaceTable::index_of(const RaceState& state) const {
    const std::size_t row = state.theirs * row_size();
    const auto fork = static_cast<std::size_t>(state.fork);
    if (state.ours > state.theirs) return row + fork;
    if (state.ours == state.theirs) return row + forks + fork;
    return row + 2 * forks + (state.theirs - state.ours - 1);
}

RaceAction RaceTable::choose(const RaceState& state) const {
    const auto& [ours, theirs, fork] = state;
    const bool is_safe = ours > theirs + 1;
    const bool is_listed = theirs <= limits_.theirs_max && theirs <= ours + limits_.behind_max;
    if (!is_safe && is_listed) return actions_[index_of(state)];
    if (!is_safe && ours != theirs) return ours > theirs ? RaceAction::overtake : RaceAction::adopt;
    return fork == RaceFork::relevant ? RaceAction::match : RaceAction::wait;
}

double RaceTable::revenue(const RaceOdds& odds) const {
    return RaceSolver{odds, limits_, RaceSolver::Beyond::ends}.revenue_of(*this);
}

RaceSolver::RaceSolver(const RaceOdds& odds, const RaceLimits& limits, Beyond beyond)
    : odds_(odds),
      limits_(limits),
      beyond_(beyond),
      lead_(odds),
      lengths_(odds, limits.theirs_max) {
    CHECK(odds.share < 0.5, "with half of all hash rate a race need never end");
    CHECK(limits.theirs_max > 0 && limits.behind_max > 0, "the shortest races are listed");
    worths_ = {1 - odds.share, -odds.share};
}

double RaceSolver::revenue_of(const RaceTable& strategy) {
    given_ = &strategy;
    const double share = play();
    given_ = nullptr;
    return share;
}

// Policy iteration (Howard 1960): each pass chooses the best actions by the worths of the last
// strategy, and finds those of the new one.
double RaceSolver::optimise(RaceTable& strategy) {
    chosen_ = &strategy;
    double share = play();
    for (int i = 0; i < improvements_max; ++i) {
        const double before = std::exchange(share, play());
        if (share < before + share_precision && before < share + share_precision) break;
    }
    chosen_ = nullptr;
    return share;
}

double RaceSolver::play() {
    gains_.assign(limits_.theirs_max + std::size_t{1}, {});
    gains_end_ = 0;
    Round next = beyond_limit();
    for (std::uint32_t theirs = limits_.theirs_max; theirs > 0; --theirs)
        next = round(theirs, next);
    Prospect kept{};
    add_part(kept, odds_.share, longer_lead(0, false));
    add_part(kept, 1 - odds_.share, next.tie);
    const std::array options{Option{RaceAction::overtake, {1, 0}}, Option{RaceAction::wait, kept}};
    return settle(decide({.ours = 1, .theirs = 0, .fork = RaceFork::irrelevant}, options), next);
}

RaceSolver::Round RaceSolver::beyond_limit() const {
    const double theirs = limits_.theirs_max + 1;
    Round round;
    for (std::uint32_t blocks = 0; blocks <= limits_.behind_max; ++blocks)
        round.behind.push_back(far_behind(blocks, limits_.theirs_max + 1));
    if (beyond_ == Beyond::favours) {
        round.tie = {theirs, 0};
        return round;
    }
    // The next block decides the tie.
    const double others = 1 - odds_.share;
    const double on_ours = others * odds_.tie_share;
    add_part(round.tie, odds_.share, {theirs + 1, 0});
    add_part(round.tie, others - on_ours, {0, theirs + 1});
    add_part(round.tie, on_ours, {theirs, 0});
    round.tie[2 + with_none] += on_ours;
    round.behind[0] = {odds_.share * (theirs + 1), others * (theirs + 1)};
    return round;
}

// The generous model: the miner goes on until it has caught up, and then wins all heights at once.
// It catches up k blocks with chance (a / b)^k, and if it does, the others find k a / (1 - 2a)
// blocks meanwhile. If it does not, no later height counts as lost. To win the heights of a tie is
// better than any tie, since every later step of it can be repeated without a risk for them.
RaceSolver::Prospect RaceSolver::far_behind(std::uint32_t blocks, std::uint32_t theirs) const {
    if (beyond_ == Beyond::ends) return {0, static_cast<double>(theirs)};
    const double ratio = odds_.share / (1 - odds_.share);
    double chance = 1;
    for (std::uint32_t i = 0; i < blocks; ++i) chance *= ratio;
    const double meanwhile = blocks * odds_.share / (1 - 2 * odds_.share);
    return {chance * (theirs + meanwhile), (1 - chance) * theirs};
}

RaceSolver::Round RaceSolver::round(std::uint32_t theirs, const Round& next) {
    const double us = odds_.share;
    const double others = 1 - us;
    const double on_ours = others * odds_.tie_share;
    const std::array<Prospect, 3> ahead = this->ahead(theirs, next);

    Prospect late{};
    add_part(late, us, ahead[static_cast<std::size_t>(RaceFork::irrelevant)]);
    add_part(late, others, next.behind[1]);
    Prospect answered{};
    add_part(answered, us, ahead[static_cast<std::size_t>(RaceFork::active)]);
    add_part(answered, others - on_ours, next.behind[1]);
    add_part(answered, on_ours, {static_cast<double>(theirs), 0});
    answered[2 + with_none] += on_ours;
    const std::array options{Option{RaceAction::match, answered}, Option{RaceAction::wait, late}};

    Round round{.tie = decide({theirs, theirs, RaceFork::relevant}, options), .behind = {late}};
    const std::uint32_t last = std::min(theirs, limits_.behind_max);
    for (std::uint32_t blocks = 1; blocks <= last; ++blocks) {
        Prospect kept{};
        add_part(kept, us, round.behind[blocks - 1]);
        add_part(kept, others,
                 blocks < limits_.behind_max ? next.behind[blocks + 1]
                                             : far_behind(blocks + 1, theirs + 1));
        const std::array of_loser{Option{RaceAction::adopt, {0, static_cast<double>(theirs)}},
                                  Option{RaceAction::wait, kept}};
        round.behind.push_back(decide({theirs - blocks, theirs, RaceFork::relevant}, of_loser));
    }
    return round;
}

/// Returns the prospects one block ahead, by the state of the fork.
std::array<RaceSolver::Prospect, 3> RaceSolver::ahead(std::uint32_t theirs, const Round& next) {
    const double us = odds_.share;
    const double others = 1 - us;
    const double on_ours = others * odds_.tie_share;
    const Prospect ended{theirs + 1.0, 0};
    Prospect silent{};
    add_part(silent, us, longer_lead(theirs, false));
    add_part(silent, others, next.tie);
    Prospect answered{};
    add_part(answered, us, longer_lead(theirs, true));
    add_part(answered, others - on_ours, next.tie);
    add_part(answered, on_ours, {static_cast<double>(theirs), 0});
    answered[2 + in_tie] += on_ours;

    const std::array relevant{Option{RaceAction::overtake, ended},
                              Option{RaceAction::match, answered},
                              Option{RaceAction::wait, silent}};
    const std::array active{Option{RaceAction::overtake, ended},
                            Option{RaceAction::wait, answered}};
    const std::array irrelevant{Option{RaceAction::overtake, ended},
                                Option{RaceAction::wait, silent}};
    const RaceState state{.ours = theirs + 1, .theirs = theirs};
    const std::array<Prospect, 3> ahead{
        decide({state.ours, theirs, RaceFork::irrelevant}, irrelevant),
        decide({state.ours, theirs, RaceFork::relevant}, relevant),
        decide({state.ours, theirs, RaceFork::active}, active)};
    Prospect& gain = gains_[theirs] = ahead[static_cast<std::size_t>(RaceFork::relevant)];
    add_part(gain, -1, ended);
    if (gain != Prospect{}) gains_end_ = std::max(gains_end_, theirs + 1);
    return ahead;
}

/// Two blocks ahead. If the miner ended the race as soon as its lead is one, it would win all
/// heights. The rest is what it gains by not doing so.
RaceSolver::Prospect RaceSolver::longer_lead(std::uint32_t theirs, bool answered) const {
    Prospect prospect{theirs + lead_.others_mean + 1, 0};
    prospect[2 + (answered ? from_lead : from_new_lead)] = 1;
    add_gains(prospect, answered ? lengths_.none_on_ours : lengths_.none_after_first, theirs,
              answered ? lead_.none_on_ours : lead_.none_after_first);
    return prospect;
}

/// Adds the gains at the end of a lead that began with `theirs` blocks of the others. `chances` has
/// the chance of each number of further blocks, and `all` their sum without a limit.
void RaceSolver::add_gains(Prospect& to, const std::vector<double>& chances, std::uint32_t theirs,
                           double all) const {
    for (std::uint32_t at = theirs + 1; at < gains_end_; ++at)
        add_part(to, chances[at - theirs], gains_[at]);
    if (beyond_ == Beyond::ends) return;
    // Beyond the limit the miner wins all heights, and has its next block already.
    double longer = all;
    for (std::uint32_t n = 1; n <= limits_.theirs_max - theirs; ++n) longer -= chances[n];
    longer = std::max(0.0, longer);
    to[0] -= longer;
    to[2 + first_block] += longer;
}

RaceSolver::Prospect RaceSolver::decide(const RaceState& state, std::span<const Option> options) {
    const Option* best = &options.front();
    if (given_ != nullptr) {
        const auto chosen = std::ranges::find(options, given_->choose(state), &Option::action);
        CHECK(chosen != options.end(), "a strategy chooses a possible action");
        return chosen->prospect;
    }
    double worth = value_of(best->prospect, worths_);
    for (const Option& option : options.subspan(1)) {
        const double other = value_of(option.prospect, worths_);
        if (other <= worth + tie_margin) continue;
        best = &option;
        worth = other;
    }
    chosen_->set(state, best->action);
    return best->prospect;
}

/// Follows all returns to their end. Returns the miner's share of the final blocks, and keeps what
/// each return is worth if a block of the miner counts 1 - share, and one of the others -share.
double RaceSolver::settle(const Prospect& first, const Round& one) {
    std::array<Prospect, returns> from{one.tie, one.behind[1], {}, {}, first};
    add_gains(from[from_lead], lengths_.open, 0, 1 - lead_.none_on_ours);
    add_gains(from[from_new_lead], lengths_.open_after_first, 0, 1 - lead_.none_after_first);
    std::vector<std::vector<double>> chances;
    std::vector<std::vector<double>> blocks;
    for (const Prospect& prospect : from) {
        blocks.push_back({prospect[0], prospect[1]});
        chances.emplace_back(prospect.begin() + 2, prospect.end());
    }
    const auto ends = solve_returns(std::move(chances), std::move(blocks));
    const auto of_race = [&](std::size_t side) {
        return odds_.share * ends[first_block][side] + (1 - odds_.share) * ends[with_none][side];
    };
    const double share = of_race(0) / (of_race(0) + of_race(1));
    worths_ = {1 - share, -share};
    for (std::size_t i = 0; i < returns; ++i)
        worths_[2 + i] = (1 - share) * ends[i][0] - share * ends[i][1];
    return share;
}

}  // namespace bezant::sim
