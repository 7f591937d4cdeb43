// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/inflate.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/attacks/support/greedy_miner.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// The attacker's least share of the hash rate. With less it would take long to find a block.
constexpr PartsPerMillion share_min = 200'000;

}  // namespace

void Inflate::prepare(Scenario& scenario, Graph& /*graph*/) {
    if (share_of(scenario, settings_.attacker) < share_min)
        give_share(scenario, settings_.attacker, share_min);
}

std::unique_ptr<Actor> Inflate::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id != settings_.attacker) return nullptr;
    return std::make_unique<GreedyMiner>(seat, plan_);
}

void Inflate::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    if (patience_.is_over(control, notice)) plan_.is_greedy = false;
    const Duration at = control.world().elapsed();
    const Archive& archive = control.world().archive();
    if (const auto* mined = std::get_if<BlockMined>(&notice);
        mined != nullptr && who == settings_.attacker && plan_.is_greedy &&
        told_.insert(mined->block).second) {
        const TransactionIndex coinbase = archive.body(mined->block).front();
        story_.tell(
            StepKind::move, at,
            sentence("{0} finds block {1}. In it, {0} pays itself {2} BZT, {3} more than the rules "
                     "allow. It sends the block to its peers",
                     named(who), archive.blocks()[mined->block].height.value,
                     to_text(archive.transactions()[coinbase].transaction.outputs.front().amount),
                     to_text(greed)));
    }
    const auto refusal = refusal_in(notice, who, settings_.attacker);
    if (!refusal || who == settings_.attacker) return;
    if (std::holds_alternative<PeerDropped>(notice)) {
        dropped_by_.push_back(who);
        reconnect(control, settings_.attacker, who, reconnect_delay);
    } else if (const auto* block = std::get_if<BlockRefused>(&notice);
               block != nullptr &&
               std::ranges::find(plan_.blocks, block->block) != plan_.blocks.end()) {
        plan_.is_greedy = false;  // one refusal is enough: from now on the attacker mines honestly
        refused_by_.push_back(who);
    } else {
        return;
    }
    story_.tell(StepKind::refusal, at, *refusal);
}

AttackOutcome Inflate::outcome(const World& world) const {
    const BlockTree& blocks = world.archive().blocks();
    const Sentence attacker = named(settings_.attacker);
    AttackOutcome outcome{.name = "inflate",
                          .succeeded = false,
                          .detail = {},
                          .story = story_.steps(),
                          .theory_odds = {}};
    outcome.succeeded = std::ranges::any_of(plan_.blocks, [&](BlockIndex block) {
        return blocks.is_ancestor(block, world.common_tip());
    });
    if (plan_.blocks.empty()) {
        outcome.detail = sentence("{} never found a block.", attacker);
    } else if (refused_by_.empty() && !outcome.succeeded) {
        outcome.detail = sentence("The blocks of {} reached nobody.", attacker);
    } else if (outcome.succeeded) {
        outcome.detail =
            "A block that creates too much money is in the chain, which must never happen.";
    } else {
        outcome.detail = sentence(
            "Everyone adds up the sums of a block before building on it. {0} refused this one: a "
            "miner may take only the subsidy and the fees. Nobody else lost anything. {1} lost the "
            "reward of {2} and the work in it, and was disconnected by {3}.",
            named(refused_by_), attacker, counted(told_.size(), "block"), named(dropped_by_));
    }
    return outcome;
}

}  // namespace bezant::sim
