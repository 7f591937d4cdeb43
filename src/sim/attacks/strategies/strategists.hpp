// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "sim/attacks/support/miner_share.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/attacks/support/story.hpp"
#include "sim/attacks/theory/mining_strategy.hpp"
#include "sim/summary.hpp"

namespace bezant::sim {

/// A miner with a strategy.
struct Strategist {
    ParticipantId who = 0;
    double share = 0;  ///< of the hash rate
    std::unique_ptr<MiningStrategy> strategy;
    double missed = 0;  ///< the most that a better strategy could add to the optimal one's revenue
    std::optional<std::uint32_t> branch_max{};
    OwnStrategy own{};  ///< if there is one, it decides, and `strategy` is null

    struct Decision {
        RaceAction action{};
        /// How many blocks of its branch are public afterwards; 0: no more than before.
        std::uint32_t published = 0;
    };
    [[nodiscard]] Decision decide(const RaceStanding& standing, Duration at) const;
};

/// What a run has shown of the strategists.
struct RaceResults {
    std::vector<MinerShare> found;  ///< by strategist
    /// The blocks of the first strategist in the same world if all are honest; nothing if that is
    /// not known.
    std::optional<MinerShare> found_honestly{};
    bool do_delays_matter = false;
    /// Then the share of all blocks found stands for the share of the hash rate.
    bool may_rates_change = false;
    // Of the first strategist
    std::optional<double> tie_share{};  ///< measured; nothing without a tie
    std::uint64_t ties = 0;
    double withheld_seconds = 0;
    double connections = 0;  ///< share of the others to which it is linked
};

/// Returns the attackers of a mining strategy with their shares of the hash rate.
[[nodiscard]] std::vector<GivenShare> strategists_shares(const AttackSettings& settings);

/// Whether an honest miner's revenue may differ from its share of the hash rate by more than a
/// quarter of a percentage point, where blocks take this long to spread.
[[nodiscard]] inline bool do_delays_matter(double delay_s, double block_interval_s) {
    return 100 * delay_s > block_interval_s;
}

/// Returns the scenario of a run in which the attackers are honest. `prepared` has their hash
/// rates. It is half as long as a chain of this height, and cheap: only its stale blocks count.
[[nodiscard]] Scenario honest_control(Scenario prepared, std::uint64_t height);

/// The miners with strategies in a run of either model, and the story of the first.
class Strategists {
public:
    Strategists() = default;
    /// `gamma` is the share that mines on an attacker's block in a tie, if it is set.
    Strategists(const AttackSettings& settings, std::optional<PartsPerMillion> gamma,
                const OwnBehaviour& own);

    [[nodiscard]] std::span<const Strategist> all() const { return all_; }
    /// Tells of a decision of the first strategist.
    void decided(Duration at, const RaceState& state, Strategist::Decision decision);
    [[nodiscard]] AttackOutcome outcome(const RaceResults& results) const;

private:
    /// The theory is that of one attacker with a built-in strategy and a steady share, whose races
    /// may be of any length.
    [[nodiscard]] bool has_theory(const RaceResults& results) const {
        return all_.size() == 1 && !has_own_behaviour_ && !all_.front().branch_max &&
               !results.may_rates_change;
    }
    [[nodiscard]] double hash_share(const RaceResults& results, std::size_t number = 0) const {
        return results.may_rates_change ? results.found[number].found() : all_[number].share;
    }
    [[nodiscard]] RaceOdds odds(const RaceResults& results) const;
    [[nodiscard]] std::vector<AttackOutcome::Figure> figures(const RaceResults& results) const;
    [[nodiscard]] Sentence detail(const RaceResults& results) const;
    [[nodiscard]] double honest_share(const RaceResults& results) const;

    AttackKind kind_ = AttackKind::none;
    std::optional<double> gamma_;
    bool has_own_behaviour_ = false;
    std::vector<Strategist> all_;
    std::array<bool, 4> told_{};  ///< by RaceAction: whether the story has it
    Story story_;
};

}  // namespace bezant::sim
