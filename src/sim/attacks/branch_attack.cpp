// SPDX-License-Identifier: Apache-2.0
#include "sim/attacks/branch_attack.hpp"

#include <algorithm>
#include <utility>

#include "sim/attacks/support/branch_miner.hpp"
#include "sim/attacks/support/crafted_payment.hpp"
#include "sim/attacks/support/roles.hpp"
#include "sim/world.hpp"

namespace bezant::sim {

namespace {

/// The attacker's share of the hash rate is kept between these limits, since others must confirm
/// the payment, and the attacker must find a block now and then.
constexpr PartsPerMillion branch_share_min = 10'000;
constexpr PartsPerMillion branch_share_max = 990'000;

}  // namespace

void BranchAttack::prepare(Scenario& scenario, Graph& graph) {
    trade_ = Trade{settings_.attacker, victim_of(settings_, graph)};
    fee_ = scenario.workload.fee_max;
    hash_share_ = std::clamp(settings_.hash_share.value_or(opening_.share_default),
                             branch_share_min, branch_share_max);
    give_share(scenario, settings_.attacker, hash_share_);
    patience_ = Patience::for_blocks(settings_.confirmations,
                                     std::min(hash_share_, one_million - hash_share_));
    make_stream(scenario.workload, std::max(1U, scenario.workload.rounds));
}

std::unique_ptr<Actor> BranchAttack::take(Seat& seat, AttackControl& /*control*/) {
    if (seat.id != settings_.attacker) return nullptr;
    if (phase_ == Phase::waiting) return std::make_unique<BranchMiner>(seat, payment());
    if (phase_ != Phase::over) failure_ = "crashed and lost the secret blocks";
    phase_ = Phase::over;
    return nullptr;
}

const TransactionIndex& BranchAttack::payment() const {
    return opening_.pays_victim ? trade_.to_victim() : trade_.to_self();
}

void BranchAttack::noticed(AttackControl& control, ParticipantId who, const Notice& notice) {
    if (phase_ != Phase::over && patience_.is_over(control, notice)) {
        failure_ = "waited in vain for the next step of the attack, and gave up";
        end(control, sentence("{} {}", named(settings_.attacker), failure_));
    }
    if (who == trade_.victim()) trade_.on_victim_notice(control.world().archive(), notice);
    if (who != settings_.attacker) return;
    const auto* moved = std::get_if<TipMoved>(&notice);
    const auto* mined = std::get_if<BlockMined>(&notice);
    if (mined != nullptr && phase_ == Phase::mining) on_first_block(control, mined->block);
    if (moved != nullptr && phase_ == Phase::waiting) begin(control, moved->change.to);
}

void BranchAttack::begin(AttackControl& control, BlockIndex tip) {
    const Height height = control.world().archive().blocks()[tip].height;
    if (height < opening_.history_min || !trade_.sign(control, fee_, tip)) return;
    phase_ = Phase::mining;
    order_miner(control, settings_.attacker, MinerOrder::mine_in_secret);
    tell(StepKind::move, control, first_step(height));
}

void BranchAttack::on_first_block(AttackControl& control, BlockIndex block) {
    const Archive& archive = control.world().archive();
    if (!holds(archive, block, payment()))
        return end(control, sentence("The coin is no longer there, so {} gives up",
                                     named(settings_.attacker)));
    phase_ = Phase::hiding;
    block_ = block;
    block_found(control, archive.blocks()[block].height);
}

void BranchAttack::end(AttackControl& control, const Sentence& text) {
    phase_ = Phase::over;
    order_miner(control, settings_.attacker, MinerOrder::mine_honestly);
    tell(StepKind::end, control, text);
}

void BranchAttack::tell(StepKind kind, const AttackControl& control, const Sentence& text) {
    patience_.renew();
    story_.tell(kind, control.world().elapsed(), text);
}

AttackOutcome BranchAttack::outcome_of(const World& world, std::string name,
                                       double theory_odds) const {
    return trade_.with_loss({.name = std::move(name),
                             .succeeded = is_delivered_ && trade_.is_reversed(world),
                             .detail = {},
                             .story = story_.steps(),
                             .theory_odds = theory_odds,
                             .figures = {}});
}

}  // namespace bezant::sim
