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
#include "sim/attacks/theory/assumptions.hpp"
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
    SpreadTime spread{};
    /// By strategist, the mean share of the hash rate that it really had; empty if that is the one
    /// that it was given.
    std::vector<double> hash_shares{};
    Sentence broken_assumption{};    ///< of theory; empty if all held
    Sentence cause_of_other_ties{};  ///< why ties may not have gone by gamma; may be empty
    // Of the first strategist
    std::optional<double> tie_share{};  ///< measured; nothing without a tie
    std::uint64_t ties = 0;
    double withheld_seconds = 0;
    double connections = 0;  ///< share of the others to which it is linked
};

/// Returns the attackers of a mining strategy with their shares of the hash rate.
[[nodiscard]] std::vector<GivenShare> strategists_shares(const AttackSettings& settings);

/// Returns the scenario of a run in which the attackers are honest. `prepared` has their hash
/// rates. It is half as long as a chain of this height, and cheap: only its stale blocks count.
[[nodiscard]] Scenario honest_control(Scenario prepared, std::uint64_t height);

/// The miners with strategies in a run of either model, and the story of the first.
class Strategists {
public:
    Strategists() = default;
    /// `gamma` is the share that is arranged to mine on an attacker's block in a tie, if any.
    Strategists(const AttackSettings& settings, std::optional<PartsPerMillion> gamma,
                const OwnBehaviour& own);

    [[nodiscard]] std::span<const Strategist> all() const { return all_; }
    /// Tells of a decision of the first strategist.
    void decided(Duration at, const RaceState& state, Strategist::Decision decision);
    [[nodiscard]] AttackOutcome outcome(const RaceResults& results) const;

private:
    /// Returns the first assumption of theory that did not hold; empty if all did.
    [[nodiscard]] Sentence broken_assumption(const RaceResults& results) const;
    [[nodiscard]] double hash_share(const RaceResults& results, std::size_t number = 0) const {
        return results.hash_shares.empty() ? all_[number].share : results.hash_shares[number];
    }
    [[nodiscard]] std::optional<Deviation> gamma_deviation(const RaceResults& results) const;
    /// Whether the first strategist has earned more than honest mining and luck explain.
    [[nodiscard]] bool has_gained(const RaceResults& results) const;
    [[nodiscard]] RaceOdds odds(const RaceResults& results) const;
    [[nodiscard]] std::vector<AttackOutcome::Figure> figures(const RaceResults& results,
                                                             std::optional<double> theory) const;
    [[nodiscard]] Sentence detail(const RaceResults& results, std::optional<double> theory) const;
    [[nodiscard]] double honest_share(const RaceResults& results) const;

    AttackKind kind_ = AttackKind::none;
    std::optional<double> gamma_asked_;
    std::optional<double> gamma_;  ///< as far as the network can give it
    std::vector<Strategist> all_;
    std::array<bool, 4> told_{};  ///< by RaceAction: whether the story has it
    Story story_;
};

}  // namespace bezant::sim
