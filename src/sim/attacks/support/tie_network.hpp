// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "sim/attack.hpp"
#include "sim/scenario.hpp"
#include "sim/topology/graph.hpp"

namespace bezant::sim {

/// Makes a network in which it is known who receives which of two rival blocks first. One
/// participant without hash rate is in the middle, 20 ms from each of the others. The attacker is 1
/// ms from the near miners, and 30 ms from the middle. So the attacker's rival to any block reaches
/// the near miners before that block, and everyone else after it. Changes the links, and how blocks
/// are relayed. Needs one participant more than the near miners and the attacker.
void make_split_network(Scenario& scenario, Graph& graph,
                        std::span<const ParticipantId> near_miners);

/// Returns the actor for the middle of such a network if the scenario has a user's rule for forks,
/// and null for any other seat. A participant relays only the blocks that it follows, so the middle
/// follows every rival in turn. Then each miner gets both blocks, and only its own rule decides.
[[nodiscard]] std::unique_ptr<Actor> neutral_middle(Seat& seat, const World& world);

/// What a tie network does in a tie.
struct TieNetwork {
    PartsPerMillion tie_share = 0;  ///< mean share of the others that side with the attacker
    /// How much of its hash rate the finder of a block keeps until the next block. The other near
    /// miners have the rest meanwhile (NearMiners).
    PartsPerMillion finder_keeps = one_million;
};

/// Makes such a network, in which a given share of the others' hash rate sides with the attacker in
/// a tie. The finder of a block always mines on its own, so of the near miners' hash rate only that
/// of the others counts. Their share is chosen so that the mean over all finders is `tie_share`.
/// With n others, all of them near, that reaches 1 - 1/n. For more, the finder must lose hash rate:
/// it stands for one of many small miners. That needs sampled proof of work; with real work 1 - 1/n
/// is the most.
///
/// Needs at least four participants. The one in the middle does not mine.
TieNetwork make_tie_network(Scenario& scenario, Graph& graph, PartsPerMillion tie_share);

/// Moves hash rate away from the finder of each block, as a tie network asks for.
class NearMiners {
public:
    /// `shares` has each participant's share of the hash rate. All others than the attacker that
    /// have one are near miners, with equal shares.
    void begin(AttackControl& control, const TieNetwork& network, ParticipantId attacker,
               std::vector<PartsPerMillion>& shares);
    /// One of the others has found a block.
    void found(AttackControl& control, ParticipantId finder, std::vector<PartsPerMillion>& shares);

private:
    PartsPerMillion of_finder_ = 0;
    PartsPerMillion of_others_ = 0;
    std::optional<ParticipantId> finder_;  ///< of the last block; empty: hash rates do not move
};

/// Whether the scenario's attack runs on such a network, and not on the scenario's.
[[nodiscard]] inline bool does_attack_replace_network(const Scenario& scenario) {
    const AttackSettings& attack = scenario.attack;
    return scenario.model == Model::ledger && (attack.kind == AttackKind::vector76 ||
                                               (is_mining_strategy(attack.kind) && attack.gamma));
}

/// The minimum number of participants of such a network.
inline constexpr std::uint32_t tie_network_min = 4;

}  // namespace bezant::sim
