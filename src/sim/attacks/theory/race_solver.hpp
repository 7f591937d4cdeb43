// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "sim/attacks/theory/lead_odds.hpp"
#include "sim/attacks/theory/mining_strategy.hpp"

namespace bezant::sim {

/// How far a table of decisions goes.
struct RaceLimits {
    std::uint32_t theirs_max = 0;  ///< blocks of the others since the fork
    std::uint32_t behind_max = 0;  ///< blocks that the miner is behind
};

/// A strategy as a table. Beyond its limits the miner ends the race as soon as it can: it publishes
/// all if it is ahead, and gives up if it is behind.
class RaceTable final : public MiningStrategy {
public:
    explicit RaceTable(const RaceLimits& limits)
        : limits_(limits),
          actions_((limits.theirs_max + std::size_t{1}) * row_size(), RaceAction::wait) {}

    [[nodiscard]] const RaceLimits& limits() const { return limits_; }
    [[nodiscard]] RaceAction choose(const RaceState& state) const override;
    [[nodiscard]] double revenue(const RaceOdds& odds) const override;

    /// Changes a decision. The state must be within the limits, and the miner at most one block
    /// ahead.
    void set(const RaceState& state, RaceAction action) { actions_[index_of(state)] = action; }

private:
    static constexpr std::size_t forks = 3;

    /// One block ahead, and in a tie, the fork counts too.
    [[nodiscard]] std::size_t row_size() const { return 2 * forks + limits_.behind_max; }
    [[nodiscard]] std::size_t index_of(const RaceState& state) const;

    RaceLimits limits_;
    std::vector<RaceAction> actions_;
};

/// The race of a secret miner against all others as a Markov decision process (Sapirshtein,
/// Sompolinsky, Zohar 2016, "Optimal selfish mining strategies in Bitcoin", section 3). Messages
/// take no time.
///
/// Only states in which the miner is at most one block ahead are listed; LeadOdds has the rest. The
/// others' number of blocks grows until the race is over, so one pass from the longest races to the
/// shortest finds what each state is worth. Beyond the limits there are two models. In one the
/// miner must end the race, which it can do in truth; in the other it gets at least what it can get
/// in truth. So the share of the best strategy lies between the results of both.
///
/// All results are the same with every compiler: they come from basic operations of IEEE 754 in a
/// fixed order, without contraction.
class RaceSolver {
public:
    enum class Beyond : std::uint8_t {
        ends,     ///< the miner ends the race, as RaceTable does
        favours,  ///< the miner gets at least as much as with the best strategy
    };
    RaceSolver(const RaceOdds& odds, const RaceLimits& limits, Beyond beyond);

    /// Returns the share of the main chain's blocks that a strategy earns. Its limits must be those
    /// of the solver.
    [[nodiscard]] double revenue_of(const RaceTable& strategy);
    /// Changes the table to the best strategy of this model, and returns its share. Of equally good
    /// actions it takes the first in the order of RaceAction.
    double optimise(RaceTable& strategy);

private:
    /// Moments at which a race begins anew without being over.
    enum Return : std::uint8_t {
        in_tie,         ///< each side has one block, the miner's is the older one
        with_none,      ///< the others have one block, the miner has none
        from_lead,      ///< a longer lead ends, and a block of the others was on the miner's
        from_new_lead,  ///< the same, if the miner had not answered the block before the lead
        first_block,    ///< the miner has one block, the others have none
        returns
    };
    /// What is to be expected until the race is over or begins anew: final blocks of the miner and
    /// of the others, and the chance of each return.
    using Prospect = std::array<double, 2 + returns>;
    struct Option {
        RaceAction action = RaceAction::wait;
        Prospect prospect{};
    };
    /// The prospects of all races in which the others have equally many blocks.
    struct Round {
        Prospect tie{};  ///< the others have found the last block
        /// By how many blocks the miner is behind; at 0 it has just caught up.
        std::vector<Prospect> behind;
    };

    double play();
    [[nodiscard]] Round beyond_limit() const;
    [[nodiscard]] Prospect far_behind(std::uint32_t blocks, std::uint32_t theirs) const;
    [[nodiscard]] Round round(std::uint32_t theirs, const Round& next);
    [[nodiscard]] std::array<Prospect, 3> ahead(std::uint32_t theirs, const Round& next);
    [[nodiscard]] Prospect longer_lead(std::uint32_t theirs, bool answered) const;
    void add_gains(Prospect& to, const std::vector<double>& chances, std::uint32_t theirs,
                   double all) const;
    [[nodiscard]] Prospect decide(const RaceState& state, std::span<const Option> options);
    [[nodiscard]] double settle(const Prospect& first, const Round& one);

    RaceOdds odds_;
    RaceLimits limits_;
    Beyond beyond_;
    LeadOdds lead_;
    LeadLengths lengths_;

    const RaceTable* given_ = nullptr;  ///< the strategy to follow, or null
    RaceTable* chosen_ = nullptr;       ///< where the best actions are written, or null
    /// What the miner gains one block ahead by not ending the race, by the others' blocks.
    std::vector<Prospect> gains_;
    std::uint32_t gains_end_ = 0;  ///< from here on up to the limit there are none
    Prospect worths_{};            ///< of each part of a prospect
};

}  // namespace bezant::sim
