// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/vector76.hpp"

#include <fmt/format.h>

#include <array>

#include "sim/attacks/support/branch_miner.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/attacks/support/tie_network.hpp"
#include "sim/attacks/theory/assumptions.hpp"
#include "sim/attacks/theory/odds.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// How long after the rival block the payment back is handed in, so that everyone has the block.
constexpr Duration after_the_block = seconds(1);

}  // namespace

Vector76::Vector76(const AttackSettings& settings)
    : BranchAttack(settings, {.share_default = 200'000, .pays_victim = true, .history_min = {}}) {}

void Vector76::prepare(Scenario& scenario, Graph& graph) {
    BranchAttack::prepare(scenario, graph);
    victims_share_ = share_of(scenario, trade_.victim());
    make_split_network(scenario, graph, std::array{trade_.victim()});
}

Sentence Vector76::first_step(Height /*tip*/) const {
    return sentence(
        "{} signs two payments of {} BZT from the same coin: one to {}, one back to itself. It "
        "mines "
        "a block with the first",
        named(settings_.attacker), to_text(trade_.amount()), named(trade_.victim()));
}

void Vector76::block_found(AttackControl& control, Height height) {
    order_miner(control, settings_.attacker, MinerOrder::match, height);
    tell(StepKind::move, control,
         sentence("{} finds block {}, and keeps it secret", named(settings_.attacker),
                  height.value));
}

void Vector76::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    BranchAttack::noticed(control, who, notice);
    if (who == trade_.victim() && trade_.confirmations() > 0 && !is_delivered_)
        hand_over_goods(control);
    const BlockTree& blocks = control.world().archive().blocks();
    const auto* mined = std::get_if<BlockMined>(&notice);
    if (mined != nullptr && who != settings_.attacker && phase_ == Phase::hiding &&
        blocks[mined->block].height == blocks[block_].height)
        publish_to_victim(control, who);
    const auto* moved = std::get_if<TipMoved>(&notice);
    if (moved == nullptr || phase_ != Phase::published) return;
    if (blocks[moved->change.to].height <= blocks[block_].height) return;
    phase_ = Phase::over;
    order_miner(control, settings_.attacker, MinerOrder::mine_honestly);
}

void Vector76::hand_over_goods(const AttackControl& control) {
    is_delivered_ = true;
    tell(StepKind::delivery, control,
         sentence("{} sees the payment with 1 confirmation, and hands over the goods",
                  named(trade_.victim())));
}

// The attacker's block goes out as soon as it hears of the rival, and reaches the victim first. All
// others get the payment back, where the rival was found. Nobody sees on which of the two blocks
// the attacker mines.
void Vector76::publish_to_victim(AttackControl& control, ParticipantId finder) {
    phase_ = Phase::published;
    control.submit(finder, trade_.to_self(), after_the_block);
    tell(StepKind::publication, control,
         sentence("{} finds another block of the same height. {} sends its own to {}, "
                  "and the payment back to itself to all others",
                  named(finder), named(settings_.attacker), named(trade_.victim())));
}

double Vector76::theory_odds() const {
    const double others = static_cast<double>(one_million - hash_share_);
    const double not_his = (others - victims_share_) / others;
    return not_his * not_his;
}

AttackOutcome Vector76::outcome(const World& world) const {
    AttackOutcome outcome = outcome_of(world, "vector76", theory_odds());
    const Sentence attacker = named(settings_.attacker);
    const Sentence victim = named(trade_.victim());
    if (block_ == no_block) {
        outcome.detail =
            sentence("{} never found a block with the payment to {}.", attacker, victim);
    } else if (outcome.succeeded) {
        outcome.detail = sentence(
            "The others built on another block than the one that {0} saw first, so the payment to "
            "{0} is undone. {1}",
            victim, trade_.success_verdict());
    } else if (!failure_.empty()) {
        outcome.detail = sentence("{} {}.", attacker, failure_);
    } else if (!is_delivered_) {
        outcome.detail = sentence("{} saw no confirmation, and handed over nothing. {}", victim,
                                  trade_.failure_verdict(world));
    } else if (world.archive().blocks().is_ancestor(block_, world.common_tip())) {
        outcome.detail =
            sentence("The block of {} stayed in the chain, and the payment with it. {}", attacker,
                     trade_.failure_verdict(world));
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
