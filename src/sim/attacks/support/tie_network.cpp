// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/support/tie_network.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/chain/fork_choice.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

constexpr Duration latency_to_middle = milliseconds(20);
constexpr Duration to_near_miners = milliseconds(1);
// Latency from the middle to the attacker. A block and its rival start from the finder or from the
// middle. On the way to the others the block's three messages take 60 ms. The rival's, once its
// header has been heard, take 90 ms to the middle and 3 ms to a near miner. With any latency
// between 20 and 60 ms both orders are kept; this one is as far from both limits as possible.
constexpr Duration latency_to_attacker = milliseconds(30);

/// How the others' hash rate is distributed: equally among the near miners, and equally among the
/// rest.
struct Split {
    std::uint32_t near_miners = 0;
    PartsPerMillion near_share = 0;  ///< share of the others' hash rate
};

/// Returns the share of the near miners without the finder, as a mean over all finders.
PartsPerMillion mean_of(const Split& split) {
    if (split.near_miners == 0) return 0;
    const std::uint64_t share = split.near_share;
    return static_cast<PartsPerMillion>(
        share - share * share / (std::uint64_t{one_million} * split.near_miners));
}

Split split_for(PartsPerMillion tie_share, std::uint32_t others) {
    Split split{.near_miners = static_cast<std::uint32_t>(
                    (std::uint64_t{tie_share} * others + one_million / 2) / one_million)};
    if (tie_share == 0) return {};
    split.near_miners = std::max(split.near_miners, 1U);
    for (; split.near_miners < others; ++split.near_miners)
        for (split.near_share = tie_share; split.near_share < one_million; split.near_share += 100)
            if (mean_of(split) >= tie_share) return split;
    return {.near_miners = others, .near_share = one_million};
}

/// Returns the participant with the lowest number that has no other part.
ParticipantId middle_of(const Scenario& scenario, std::span<const ParticipantId> near_miners) {
    for (ParticipantId who = 0; who < scenario.participants; ++who)
        if (who != scenario.attack.attacker && std::ranges::count(near_miners, who) == 0)
            return who;
    CHECK(false, "one participant is left for the middle");
}

class MostWorkLastSeen final : public ForkChoice {
public:
    [[nodiscard]] bool prefers(const BlockTree& blocks, BlockIndex candidate,
                               BlockIndex tip) const override {
        return blocks[candidate].work >= blocks[tip].work;
    }
};

}  // namespace

std::unique_ptr<Actor> neutral_middle(Seat& seat, const World& world) {
    const Scenario& scenario = world.scenario();
    if (!scenario.own.fork_choice || !does_attack_replace_network(scenario)) return nullptr;
    const bool is_middle =
        seat.id != scenario.attack.attacker && world.graph().degree(seat.id) + 1 == world.size();
    if (!is_middle) return nullptr;
    static const MostWorkLastSeen rule;
    seat.options.fork_choice = &rule;
    return std::make_unique<HonestActor>(std::move(seat));
}

void make_split_network(Scenario& scenario, Graph& graph,
                        std::span<const ParticipantId> near_miners) {
    const ParticipantId attacker = scenario.attack.attacker;
    const ParticipantId middle = middle_of(scenario, near_miners);
    std::vector<Edge> edges;
    std::vector<LinkTraits> traits;
    const auto link = [&](ParticipantId one, ParticipantId other, Duration latency) {
        edges.push_back(edge_of(one, other));
        traits.push_back({.latency = latency, .bandwidth = {}});
    };
    for (ParticipantId who = 0; who < scenario.participants; ++who)
        if (who != middle)
            link(who, middle, who == attacker ? latency_to_attacker : latency_to_middle);
    for (const ParticipantId who : near_miners) link(who, attacker, to_near_miners);
    graph = Graph{scenario.participants, std::move(edges), std::move(traits)};
    scenario.link.jitter = {};
    scenario.link.loss = 0;
    scenario.link.latency_law = LatencyKind::fixed;
    scenario.link.bandwidth_bps = 0;
    scenario.participant.block_relay = BlockRelay::headers;
}

TieNetwork make_tie_network(Scenario& scenario, Graph& graph, PartsPerMillion tie_share) {
    CHECK(scenario.participants >= tie_network_min, "at least two others must mine");
    const ParticipantId attacker = scenario.attack.attacker;
    const PartsPerMillion share = share_of(scenario, attacker);
    const std::uint32_t others = scenario.participants - 2;
    const Split split = split_for(tie_share, others);
    std::vector<PartsPerMillion> shares(scenario.participants, 0);
    std::vector<ParticipantId> near_miners;
    bool is_middle = true;
    for (ParticipantId who = 0; who < scenario.participants; ++who) {
        if (who == attacker || std::exchange(is_middle, false)) continue;
        const bool is_near = near_miners.size() < split.near_miners;
        if (is_near) near_miners.push_back(who);
        shares[who] = is_near ? split.near_share / split.near_miners
                              : (one_million - split.near_share) / (others - split.near_miners);
    }
    scenario.mining.shares = std::move(shares);
    scenario.mining.miners.reset();
    give_share(scenario, attacker, share);
    make_split_network(scenario, graph, near_miners);
    const PartsPerMillion reached = mean_of(split);
    const bool can_move = scenario.network.proof_of_work == ProofOfWork::sampled;
    if (reached >= tie_share || !can_move) return {.tie_share = reached};
    return {.tie_share = tie_share, .finder_keeps = others * (one_million - tie_share)};
}

void NearMiners::begin(AttackControl& control, const TieNetwork& network, ParticipantId attacker,
                       std::vector<PartsPerMillion>& shares) {
    if (network.finder_keeps == one_million) return;
    std::vector<ParticipantId> near_miners;
    for (ParticipantId who = 0; who < shares.size(); ++who)
        if (who != attacker && shares[who] > 0) near_miners.push_back(who);
    const std::uint64_t share = shares[near_miners.front()];
    of_finder_ = static_cast<PartsPerMillion>(share * network.finder_keeps / one_million);
    of_others_ =
        static_cast<PartsPerMillion>(share + (share - of_finder_) / (near_miners.size() - 1));
    for (const ParticipantId who : near_miners)
        control.set_hash_share(who, shares[who] = of_others_);
    finder_ = near_miners.front();
    control.set_hash_share(*finder_, shares[*finder_] = of_finder_);
}

void NearMiners::found(AttackControl& control, ParticipantId finder,
                       std::vector<PartsPerMillion>& shares) {
    if (!finder_ || *finder_ == finder) return;
    control.set_hash_share(*finder_, shares[*finder_] = of_others_);
    control.set_hash_share(finder, shares[finder] = of_finder_);
    finder_ = finder;
}

}  // namespace bezant::sim
