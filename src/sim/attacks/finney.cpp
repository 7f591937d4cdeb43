// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/finney.hpp"

#include <fmt/format.h>

#include "sim/attacks/support/branch_miner.hpp"
#include "sim/attacks/theory/assumptions.hpp"
#include "sim/attacks/theory/odds.hpp"
#include "sim/mining/mining.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// How long the victim watches for a second payment of the coin.
constexpr Duration patience = seconds(10);

}  // namespace

Finney::Finney(const AttackSettings& settings)
    : BranchAttack(settings, {.share_default = 200'000, .pays_victim = false, .history_min = {}}) {}

void Finney::prepare(Scenario& scenario, Graph& graph) {
    BranchAttack::prepare(scenario, graph);
    hash_rate_ = scenario.mining.hash_rate;
}

Sentence Finney::first_step(Height /*tip*/) const {
    return sentence(
        "{} signs two payments of {} BZT from the same coin: one to {}, one back to itself. It "
        "mines "
        "a block with the second",
        named(settings_.attacker), to_text(trade_.amount()), named(trade_.victim()));
}

void Finney::block_found(AttackControl& control, Height height) {
    control.submit(trade_.victim(), trade_.to_victim(), {});
    control.wake(0, patience);
    tell(StepKind::move, control,
         sentence("{} finds block {}, keeps it secret, and now makes the payment to {}",
                  named(settings_.attacker), height.value, named(trade_.victim())));
}

void Finney::woken(AttackControl& control, std::uint64_t /*tag*/) {
    if (phase_ != Phase::hiding) return;  // the attacker has crashed
    const World& world = control.world();
    const Height height = world.archive().blocks()[block_].height;
    const bool is_late = world.archive().blocks()[world.common_tip()].height >= height;
    is_delivered_ = trade_.is_accepted();
    phase_ = Phase::published;
    order_miner(control, settings_.attacker, MinerOrder::publish, height);
    order_miner(control, settings_.attacker, MinerOrder::mine_honestly);
    tell(StepKind::publication, control,
         sentence("{} {}. {} publishes its block{}", named(trade_.victim()),
                  is_delivered_ ? "sees no second payment of the coin, and hands over the goods"
                                : "has not accepted the payment",
                  named(settings_.attacker),
                  is_late ? ", but others have found one in the meantime" : ""));
}

// The next block decides between the attacker's block and its rival.
void Finney::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    BranchAttack::noticed(control, who, notice);
    const BlockTree& blocks = control.world().archive().blocks();
    const auto* moved = std::get_if<TipMoved>(&notice);
    if (moved != nullptr && phase_ == Phase::published &&
        blocks[moved->change.to].height > blocks[block_].height)
        phase_ = Phase::over;
}

double Finney::theory_odds(const World& world) const {
    const CompactTarget target =
        world.archive().blocks()[block_ == no_block ? genesis_index : block_].header.target;
    const Duration block = mean_time_of_block(target, {hash_rate_ * one_million});
    return chance_of_none(static_cast<double>(one_million - hash_share_) / one_million *
                          static_cast<double>(patience.microseconds) /
                          static_cast<double>(block.microseconds));
}

AttackOutcome Finney::outcome(const World& world) const {
    AttackOutcome outcome = outcome_of(world, "finney", theory_odds(world));
    const Sentence attacker = named(settings_.attacker);
    const Sentence victim = named(trade_.victim());
    if (block_ == no_block) {
        outcome.detail =
            sentence("{} never found a block with the payment back to itself.", attacker);
    } else if (outcome.succeeded) {
        outcome.detail = sentence(
            "{} watched for {}, but could not see that a secret block had already spent the coin. "
            "{}",
            victim, span_text(patience), trade_.success_verdict());
    } else if (!failure_.empty()) {
        outcome.detail = sentence("{} {}.", attacker, failure_);
    } else if (trade_.is_paid(world)) {
        outcome.detail =
            sentence("The others built on another block, so {} lost the reward of its own. {}",
                     attacker, trade_.failure_verdict(world));
    } else {
        outcome.detail = trade_.failure_verdict(world);
    }
    state_theory(
        outcome,
        trade_.is_signed() ? broken_assumption(world, {}) : Sentence{attacker_without_coin},
        odds_text(outcome.theory_odds.value()));
    return outcome;
}

}  // namespace bezant::sim
