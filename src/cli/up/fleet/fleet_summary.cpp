// SPDX-License-Identifier: Apache-2.0
#include "cli/up/fleet/fleet_summary.hpp"

#include "cli/up/fleet/wallet_calls.hpp"
#include "sim/checkers/ledger_audit.hpp"

namespace bezant::fleet {

namespace {

using sim::ParticipantId;
using sim::Summary;

Summary::Blocks blocks_of(const ObservedFleet& world) {
    const std::uint64_t mined = world.measurement().blocks_mined();
    const std::uint64_t main_chain = world.archive().blocks()[world.common_tip()].height.value;
    return {.mined = mined, .main_chain = main_chain, .stale = mined - std::min(mined, main_chain)};
}

/// Returns each participant's balance, by a count of all coins.
std::vector<Amount> counted_balances(const ObservedFleet& world, const sim::LedgerAudit& audit) {
    std::vector<Amount> balances(world.size());
    for (const auto& [owner, who] : world.owners())
        balances[who].value += audit.balance_of(owner).value;
    return balances;
}

Result<Summary::Ledger> ledger_of(Fleet& fleet, bool do_payments_wait) {
    const ObservedFleet& world = fleet.world();
    const Archive& archive = world.archive();
    const BlockIndex tip = world.common_tip();
    DirectVerifier signatures;
    sim::LedgerAudit audit{archive, signatures};
    if (const auto failure = audit.move_to(tip)) {
        return unexpected{check_error(failure->detail.with_names({}))};
    }
    Summary::Ledger ledger;
    ledger.allocated = scheduled_supply(Height{0}, archive.parameters());
    ledger.issued = tip == genesis_index ? ledger.allocated : archive.sums(tip).supply;
    ledger.coins = audit.recount();
    ledger.coin_count = audit.coin_count();
    ledger.fees = audit.fees();
    const std::vector<Amount> counted = counted_balances(world, audit);
    for (ParticipantId who = 0; who < world.size(); ++who) {
        // A wallet has its balance on this tip only if its node is there, and no payment waits.
        const bool is_settled = world.tip_of(who) == tip && !do_payments_wait;
        const auto balance = is_settled ? balance_of(fleet, who) : counted[who];
        if (!balance) return unexpected{balance.error()};
        ledger.by_participant.push_back(*balance);
        ledger.balances.value += balance->value;
    }
    ledger.balanced = ledger.issued == ledger.coins && ledger.balances == ledger.coins &&
                      ledger.by_participant == counted;
    return ledger;
}

}  // namespace

std::uint64_t confirmed_payments(const ObservedFleet& world) {
    std::uint64_t count = 0;
    const BlockTree& blocks = world.archive().blocks();
    for (BlockIndex at = world.common_tip(); at != genesis_index; at = blocks[at].parent)
        count += world.archive().body(at).size() - 1;
    return count;
}

Result<Summary> summarise(Fleet& fleet, std::uint64_t payments) {
    const ObservedFleet& world = fleet.world();
    Summary summary;
    summary.scenario = world.scenario().name;
    summary.seed = world.scenario().seed;
    summary.participants = world.scenario().participants;
    summary.virtual_time = world.elapsed();
    summary.blocks = blocks_of(world);
    const std::uint64_t confirmed = confirmed_payments(world);
    summary.transactions = {.created = payments,
                            .confirmed = confirmed,
                            .rejected = 0,
                            .pending = payments - confirmed};
    const BlockNode& tip = world.archive().blocks()[world.common_tip()];
    summary.agreement = {.tips = world.agreement().tips(), .height = tip.height, .tip = tip.hash};
    const bool may_wait =
        world.archive().parameters().is_signed() || !world.scenario().faults.empty();
    auto ledger = ledger_of(fleet, confirmed < payments && may_wait);
    if (!ledger) return unexpected{ledger.error()};
    summary.ledger = *std::move(ledger);
    summary.propagation = world.measurement().propagation(world.common_tip());
    summary.chain =
        world.measurement().chain_figures(world.common_tip(), world.scenario(), world.started_at());
    summary.chain.reorganisations.reset();
    for (const auto& [id, holder] : world.unknown_payments()) fleet.fetch_payment(holder, id);
    fleet.world().add_payment_times(summary);
    return summary;
}

}  // namespace bezant::fleet
