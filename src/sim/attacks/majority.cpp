// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/majority.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/attacks/support/branch_miner.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/attacks/theory/assumptions.hpp"
#include "sim/attacks/theory/delayed_race.hpp"
#include "sim/attacks/theory/odds.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// Explains why a secret branch with this share of the hash rate has outrun the public chain.
Sentence cause_of_win(const World& world, const Sentence& attacker, PartsPerMillion share) {
    // After a fault the share at the start says nothing about the race.
    if (!broken_assumption(world, {.first_seen_rule = false, .no_delays = false}).empty())
        return "The secret branch grew faster than the public chain.";
    if (2 * share < one_million) {
        return sentence(
            "{} had only {:.1f} % of the hash rate. A minority needs luck or a slow network, and "
            "its luck is rarer with each confirmation.",
            attacker, percent(share));
    }
    return sentence(
        "{} had {:.1f} % of the hash rate, so more confirmations would only have delayed it. "
        "Payments are safe only as long as most of the hash rate is honest.",
        attacker, percent(share));
}

}  // namespace

Majority::Majority(const AttackSettings& settings)
    : BranchAttack(settings,
                   {.share_default = 600'000, .pays_victim = false, .history_min = Height{2}}) {}

void Majority::prepare(Scenario& scenario, Graph& graph) {
    BranchAttack::prepare(scenario, graph);
    behind_max_ = hopeless_deficit(hash_share_);
}

void Majority::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    if (phase_ == Phase::over) return;
    // The race itself may take long, but one side wins it.
    if (phase_ == Phase::hiding && is_delivered_) patience_.renew();
    BranchAttack::noticed(control, who, notice);
    const BlockTree& blocks = control.world().archive().blocks();
    const bool is_attacker = who == settings_.attacker;
    const bool is_victim = who == trade_.victim();
    const auto* moved = std::get_if<TipMoved>(&notice);
    const auto* mined = std::get_if<BlockMined>(&notice);
    if (is_attacker && mined != nullptr) secret_block_found(control, mined->block);
    // The attacker knows the public chain from its own position and the victim's, since it sees
    // how well the victim is paid. If it published its branch without knowing the last public
    // block, some participants would take the branch for a rival of equal height, and help the
    // attacker.
    if (moved != nullptr && (is_attacker || is_victim)) tip_seen(moved->change.to, blocks);
    if (moved != nullptr && is_victim) victim_moved(control, blocks[moved->change.to].height);
    publish_or_give_up(control);
}

Sentence Majority::first_step(Height /*tip*/) const {
    return sentence(
        "{0} has {1:.1f} % of the hash rate. It signs two payments of {2} BZT from the same coin: "
        "one to {3}, one back to itself. With the second it begins a secret branch",
        named(settings_.attacker), percent(hash_share_), to_text(trade_.amount()),
        named(trade_.victim()));
}

// The attacker pays once it has a secret block, as in the theory.
void Majority::block_found(AttackControl& control, Height height) {
    control.submit(settings_.attacker, trade_.to_victim(), {});
    tell(StepKind::move, control,
         sentence("{} finds secret block {}, and now makes the payment to {}",
                  named(settings_.attacker), height.value, named(trade_.victim())));
}

void Majority::secret_block_found(AttackControl& control, BlockIndex block) {
    if (phase_ == Phase::waiting) return;
    secret_tip_ = block;
    if (phase_ != Phase::published) return;
    const Height height = control.world().archive().blocks()[block].height;
    order_miner(control, settings_.attacker, MinerOrder::publish, height);
}

void Majority::tip_seen(BlockIndex tip, const BlockTree& blocks) {
    const bool is_ours = secret_tip_ != no_block && blocks.is_ancestor(tip, secret_tip_);
    if (!is_ours && blocks[tip].work > blocks[public_tip_].work) public_tip_ = tip;
}

void Majority::victim_moved(AttackControl& control, Height height) {
    const Sentence victim = named(trade_.victim());
    const bool is_enough = trade_.confirmations() >= settings_.confirmations;
    if (phase_ == Phase::hiding && is_enough && !is_delivered_) {
        is_delivered_ = true;
        tell(StepKind::delivery, control,
             sentence("{} sees the payment with {}, and hands over the goods", victim,
                      counted(trade_.confirmations(), "confirmation")));
    }
    if (phase_ != Phase::published || trade_.confirmations() > 0) return;
    if (trade_.undone() > 0 && !std::exchange(is_undoing_told_, true)) {
        tell(StepKind::reorganisation, control,
             sentence("{} changes to the branch, which has more work. That undoes {}, "
                      "and the payment with them",
                      victim, counted(trade_.undone(), "block")));
    }
    // With one more block, no rival of equal height is left.
    if (height > published_at_)
        end(control, sentence("The others now build on this branch. {} has reached block {}",
                              victim, height.value));
}

/// Publishes the branch or gives it up, as soon as there is a reason to.
void Majority::publish_or_give_up(AttackControl& control) {
    if (phase_ != Phase::hiding && phase_ != Phase::published) return;
    const BlockTree& blocks = control.world().archive().blocks();
    const Height ours = blocks[secret_tip_].height;
    const Height theirs = blocks[public_tip_].height;
    if (theirs.value >= ours.value + behind_max_) {
        failure_ = fmt::format("fell {} behind the public chain, and gave up",
                               counted(theirs.value - ours.value, "block"));
        return end(control, sentence("{} {}", named(settings_.attacker), failure_));
    }
    const bool is_time = phase_ == Phase::hiding && is_delivered_;
    if (!is_time || blocks[secret_tip_].work <= blocks[public_tip_].work) return;
    phase_ = Phase::published;
    published_at_ = ours;
    order_miner(control, settings_.attacker, MinerOrder::publish, ours);
    tell(StepKind::publication, control,
         sentence("The secret branch has reached block {}, the public chain only block "
                  "{}. {} publishes its branch",
                  ours.value, theirs.value, named(settings_.attacker)));
}

AttackOutcome Majority::outcome(const World& world) const {
    const RaceDelays delays =
        delays_of(world, {.attacker = settings_.attacker, .victim = trade_.victim()});
    AttackOutcome outcome = outcome_of(
        world, "majority", double_spend_odds(hash_share_, settings_.confirmations, delays));
    const Sentence attacker = named(settings_.attacker);
    const Sentence victim = named(trade_.victim());
    if (!trade_.is_signed()) {
        outcome.detail = sentence("{} never had a coin to pay with.", attacker);
        withhold_theory(outcome, attacker_without_coin);
        return outcome;
    }
    if (outcome.succeeded) {
        outcome.detail = sentence(
            "{0} undid a payment that {1} had seen with {2}. {0} has the goods and the coin, and "
            "{1} has neither. No rule was broken: everyone follows the chain with most work. {3}",
            attacker, victim, counted(trade_.confirmations_seen(), "confirmation"),
            cause_of_win(world, attacker, hash_share_));
    } else if (failure_.empty()) {
        outcome.detail = trade_.failure_verdict(world);
    } else {
        outcome.detail = sentence("{} {}. {}", attacker, failure_, trade_.failure_verdict(world));
    }
    if (block_ != no_block && trade_.is_paid(world))
        outcome.detail += " The rewards of the secret blocks are lost.";
    const double odds = 100 * outcome.theory_odds.value();
    state_theory(outcome, broken_assumption(world, {.no_delays = false}),
                 fmt::format("In theory, this attack succeeds in {:.{}f} % of all runs, if blocks "
                             "spread as they did here.",
                             odds,
                             odds < 1       ? 3
                             : odds < 99.95 ? 1
                                            : 0));
    return outcome;
}

}  // namespace bezant::sim
