// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/signers/double_signing.hpp"

#include <algorithm>

#include "sim/attacks/signers/two_faced_signer.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/results/wording.hpp"

namespace bezant::sim {

namespace {

// The partition of a scenario that has none, and the length of a stream that replaces rounds.
constexpr Duration own_partition_begins = seconds(2);
constexpr Duration own_partition_ends = seconds(30);
constexpr Duration own_stream_ends = seconds(40);

/// Returns the last half of the honest signers, and all who are nearer to them than to the other
/// signers. So the sides are connected if the network allows it.
std::vector<ParticipantId> second_half(const Scenario& scenario, const Graph& graph) {
    const std::vector<ParticipantId> dishonest = attackers_of(scenario.attack);
    std::vector<ParticipantId> honest;
    for (ParticipantId who = 0; who < scenario.network.signers || honest.size() < 2; ++who)
        if (std::ranges::count(dishonest, who) == 0) honest.push_back(who);

    std::vector<std::uint32_t> nearest(graph.node_count(), UINT32_MAX);
    std::vector<bool> is_second(graph.node_count());
    for (std::size_t i = 0; i < honest.size(); ++i) {
        const std::vector<std::uint32_t> hops = hop_distances(graph, honest[i]);
        for (ParticipantId who = 0; who < hops.size(); ++who) {
            if (hops[who] >= nearest[who]) continue;
            nearest[who] = hops[who];
            is_second[who] = i >= honest.size() / 2;
        }
    }
    std::vector<ParticipantId> side;
    for (ParticipantId who = 0; who < is_second.size(); ++who)
        if (is_second[who]) side.push_back(who);
    return side;
}

}  // namespace

void DoubleSigning::prepare(Scenario& scenario, Graph& graph) {
    WorkloadSettings& workload = scenario.workload;
    const bool has_partition =
        std::ranges::count(scenario.faults, FaultKind::partition, &Fault::kind) > 0 ||
        (scenario.chaos.until > Duration{} && scenario.chaos.partitions);
    if (workload.kind == WorkloadKind::rounds) {
        make_stream(workload, 0);
        workload.duration = own_stream_ends;
        for (const Fault& fault : scenario.faults)
            workload.duration = std::max(workload.duration, fault.at);
    }
    if (has_partition) return;
    const Duration end = std::clamp(workload.duration, own_partition_begins, own_partition_ends);
    scenario.faults.push_back({.kind = FaultKind::partition,
                               .at = own_partition_begins,
                               .participants = second_half(scenario, graph),
                               .neighbour = {}});
    scenario.faults.push_back(
        {.kind = FaultKind::heal, .at = end, .participants = {}, .neighbour = {}});
}

std::unique_ptr<Actor> DoubleSigning::take(Seat& seat, AttackControl& control) {
    if (std::ranges::count(dishonest_, seat.id) == 0) return nullptr;
    control.let_cross_partitions(seat.id);
    return std::make_unique<TwoFacedSigner>(seat, control.world());
}

void DoubleSigning::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    const auto* moved = std::get_if<TipMoved>(&notice);
    const World& world = control.world();
    if (moved == nullptr || has_forked_ || !world.is_honest(who)) return;
    const BlockIndex block = moved->change.to;
    const Height height = world.archive().blocks()[block].height;
    const Holder first = first_holders_.try_emplace(height, block, who).first->second;
    if (first.block == block) return;
    has_forked_ = true;
    story_.tell(StepKind::observation, world.elapsed(),
                sentence("{} and {} have different blocks {}, and each block has a certificate",
                         named(first.who), named(who), height.value));
}

AttackOutcome DoubleSigning::outcome(const World& world) const {
    const std::size_t all = world.scenario().network.signers;
    const std::size_t quorum = quorum_of(all);
    const std::size_t needed = 2 * quorum - all;
    AttackOutcome outcome{
        .name = "double-sign",
        .succeeded = has_forked_,
        .detail = sentence("Of {}, {} signed on each side that they could reach. ",
                           counted(all, "signer"), dishonest_.size()),
        .story = story_.steps(),
        .theory_odds = {}};
    outcome.figures = {{"signers_needed", "dishonest signers that a fork needs",
                        static_cast<double>(needed), std::nullopt}};
    if (has_forked_) {
        outcome.detail += fmt::format(
            "So both sides had a quorum of {}, and took different blocks for final. Participants "
            "stop when they see both certificates, which prove who has signed twice. People must "
            "then choose a chain and new signers.",
            quorum);
    } else if (dishonest_.size() < needed) {
        outcome.detail += fmt::format(
            "Two quorums of {} share at least {}, and an honest one never signs twice. So at most "
            "one side made blocks, and the other waited.",
            quorum, counted(needed, "signer"));
    } else {
        outcome.detail +=
            "They are enough for a fork, but one side had no payments or no quorum. A side needs "
            "enough honest signers, and links to the dishonest ones; attack.connections = 1 gives "
            "those.";
    }
    return outcome;
}

}  // namespace bezant::sim
