// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/partition_attack.hpp"

#include <fmt/format.h>

#include <algorithm>

#include <bit>
#include <span>
#include <utility>
#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/attacks/theory/assumptions.hpp"
#include "sim/attacks/theory/odds.hpp"
#include "sim/topology/connectivity.hpp"
#include "sim/topology/graph_distance.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// By then everyone has connected.
constexpr Duration first_cut = seconds(2);

/// Returns whether each participant is connected with `who`, if the links between the two sides are
/// cut.
std::vector<bool> part_with(const Graph& graph, const std::vector<bool>& side, ParticipantId who) {
    std::vector<Edge> links;
    for (const Edge link : graph.edges())
        if (side[link.low] == side[link.high]) links.push_back(link);
    std::vector<bool> is_in_part(graph.node_count());
    for (const auto& part : components(Graph{graph.node_count(), std::move(links)})) {
        if (!std::ranges::binary_search(part, who)) continue;
        for (const ParticipantId member : part) is_in_part[member] = true;
    }
    return is_in_part;
}

/// Returns a side such that both sides are connected: those of `near` that are linked with its
/// first participant, and all others that reach the attacker only through these.
std::vector<ParticipantId> connected_side(const Graph& graph, std::span<const ParticipantId> near,
                                          ParticipantId attacker) {
    std::vector<bool> is_near(graph.node_count());
    for (const ParticipantId who : near) is_near[who] = true;
    const std::vector<bool> with_attacker =
        part_with(graph, part_with(graph, is_near, near.front()), attacker);
    std::vector<ParticipantId> side;
    for (ParticipantId who = 0; who < graph.node_count(); ++who)
        if (!with_attacker[who]) side.push_back(who);
    return side;
}

/// Returns the victim and those nearest to it, without the attacker. They are a third of all
/// participants, or as close to that as is possible with two connected sides.
std::vector<ParticipantId> side_of(const Graph& graph, ParticipantId victim,
                                   ParticipantId attacker) {
    const std::vector<std::uint32_t> hops = hop_distances(graph, victim);
    std::vector<ParticipantId> nearest;
    for (ParticipantId who = 0; who < graph.node_count(); ++who)
        if (who != attacker) nearest.push_back(who);
    if (nearest.empty()) return {victim};
    std::ranges::stable_sort(nearest, {}, [&](ParticipantId who) { return hops[who]; });
    const std::size_t third = std::max<std::size_t>(1, graph.node_count() / 3);
    const auto side = [&](std::size_t count) {
        return connected_side(graph, std::span{nearest}.first(count), attacker);
    };
    // A side grows with the count, so bisection finds the largest one that fits.
    std::size_t fits = 1;
    for (std::size_t step = std::bit_floor(third); step > 0; step /= 2)
        if (fits + step <= third && side(fits + step).size() <= third) fits += step;
    return side(fits);
}

}  // namespace

void PartitionAttack::prepare(Scenario& scenario, Graph& graph) {
    trade_ = Trade{settings_.attacker, victim_of(settings_, graph)};
    fee_ = scenario.workload.fee_max;
    side_ = side_of(graph, trade_.victim(), settings_.attacker);
    others_share_ = one_million;
    for (const ParticipantId who : side_) others_share_ -= share_of(scenario, who);
    patience_ = Patience::for_blocks(settings_.confirmations, one_million - others_share_);
    make_stream(scenario.workload, std::max(1U, scenario.workload.rounds));
}

std::unique_ptr<Actor> PartitionAttack::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id != settings_.attacker) return nullptr;
    return std::make_unique<Deceiver>(seat, no_lie_);
}

void PartitionAttack::begun(AttackControl& control) { control.wake(0, first_cut); }

void PartitionAttack::woken(AttackControl& control, std::uint64_t /*tag*/) {
    is_over_ = !trade_.sign(control, fee_, control.world().common_tip());
    if (is_over_) return;
    control.inflict({.kind = FaultKind::partition,
                     .at = {},
                     .participants = side_,
                     .neighbour = {},
                     .skew = {}});
    control.submit(trade_.victim(), trade_.to_victim(), milliseconds(1));
    control.submit(settings_.attacker, trade_.to_self(), milliseconds(1));
    story_.tell(
        StepKind::move, control.world().elapsed(),
        sentence(
            "{} cuts the network in two, and pays {} BZT from the same coin on both sides. On the "
            "side of {}, with {:.1f} % of the hash rate, it pays {}; on the other, itself",
            named(settings_.attacker), to_text(trade_.amount()), named(side_),
            percent(one_million - others_share_), named(trade_.victim())));
}

void PartitionAttack::mend(AttackControl& control) {
    if (std::exchange(is_mended_, true)) return;
    control.inflict(healing_of(side_));
}

void PartitionAttack::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    if (!trade_.is_signed() || is_over_) return;
    if (patience_.is_over(control, notice)) {
        is_over_ = true;
        return mend(control);
    }
    if (who != trade_.victim()) return;
    const Archive& archive = control.world().archive();
    const Duration at = control.world().elapsed();
    const bool was_undone = trade_.undone() > 0;
    trade_.on_victim_notice(archive, notice);
    const auto* moved = std::get_if<TipMoved>(&notice);
    if (moved == nullptr) return;
    const Height height = archive.blocks()[moved->change.to].height;
    if (!is_mended_ && trade_.confirmations() >= settings_.confirmations) {
        is_delivered_ = true;
        mended_at_ = height;
        mend(control);
        story_.tell(StepKind::delivery, at,
                    sentence("{} sees the payment with {}, and hands over the goods. Now "
                             "the two sides are connected again",
                             named(who), counted(trade_.confirmations(), "confirmation")));
    }
    if (trade_.undone() > 0 && !was_undone) {
        story_.tell(StepKind::reorganisation, at,
                    sentence("{} receives the other side's chain, which has more work. That "
                             "undoes {}, and the payment with them",
                             named(who), counted(trade_.undone(), "block")));
    }
    // Another fault may have let the payment back through to the victim's side.
    if (is_confirmed(archive, trade_.to_self(), moved->change.to)) mend(control);
    is_over_ = is_mended_ && height.value > mended_at_.value + 1;
}

AttackOutcome PartitionAttack::outcome(const World& world) const {
    AttackOutcome outcome{.name = "partition",
                          .succeeded = is_delivered_ && trade_.is_reversed(world),
                          .detail = {},
                          .story = story_.steps(),
                          .theory_odds = partition_odds(others_share_, settings_.confirmations)};
    const Sentence attacker = named(settings_.attacker);
    const Sentence victim = named(trade_.victim());
    if (!trade_.is_signed()) {
        outcome.detail = sentence("{} never had a coin to pay with.", attacker);
        withhold_theory(outcome, attacker_without_coin);
        return outcome;
    }
    if (!is_delivered_) {
        outcome.detail = sentence("{} never saw the payment with {}, and handed over nothing.",
                                  victim, counted(settings_.confirmations, "confirmation"));
    } else if (outcome.succeeded) {
        outcome.detail = sentence(
            "The side of {0} had done less work, so its blocks were undone. {1} has the goods and "
            "the coin, {0} has neither, and the miners on its side lost their rewards. No rule was "
            "broken: confirmations count the work of one side only. Blocks that come much more "
            "slowly than usual are a warning to wait.",
            victim, attacker);
    } else if (trade_.is_paid(world) && trade_.undone() == 0) {
        outcome.detail = sentence(
            "Everyone follows the chain with most work, and that is the one from the side of {}. "
            "{}",
            victim, trade_.failure_verdict(world));
    } else {
        outcome.detail = trade_.failure_verdict(world);
    }
    state_theory(outcome, broken_assumption(world, {}), odds_text(outcome.theory_odds.value()));
    return trade_.with_loss(std::move(outcome));
}

}  // namespace bezant::sim
