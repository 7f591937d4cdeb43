// SPDX-License-Identifier: Apache-2.0
// The results of a run.
#include "sim/deviations/comparison.hpp"
#include "sim/workload/allocation.hpp"
#include "sim/workload/payment_outcomes.hpp"
#include "sim/world_parts.hpp"

namespace bezant::sim {

Result<Summary, CheckFailure> World::Parts::summarise() {
    Summary summary;
    summary.scenario = scenario.name;
    summary.seed = scenario.seed;
    summary.digest = engine.digest();
    summary.participants = engine.size();
    summary.virtual_time = self.elapsed();
    summary.events = engine.events();
    const BlockIndex tip = self.common_tip();
    summary.blocks = block_counts(tip);
    summary.transactions = payment_outcomes(
        facts, tip, [this](TransactionIndex payment) { return is_held(payment); },
        [this](TransactionIndex payment) { return measurement.was_turned_down(payment); });
    summary.agreement = {.tips = engine.agreement().tips(),
                         .height = facts.blocks()[tip].height,
                         .tip = facts.blocks()[tip].hash,
                         .is_halted = engine.has_conflict()};
    const auto ledger = count_ledger(tip);
    if (!ledger) return unexpected{ledger.error()};
    summary.ledger = *ledger;
    summary.propagation = measurement.propagation(tip);
    // Mining ends with the workload, but signers go on.
    const Time end = facts.parameters().is_signed()
                         ? self.now()
                         : engine.timeline().start() + census.hash_rates.span();
    measurement.add_payment_times(summary, tip, end, stall_min_of(scenario));
    measurement.add_throughput(summary, tip, census.load.end().value_or(self.now()));
    summary.chain = self.chain_figures();
    summary.bytes_by_kind = measurement.bytes_by_kind();
    summary.rejections = measurement.rejections();
    summary.dropped_peers = measurement.dropped_peers();
    summary.messages = measurement.messages();
    summary.votes = measurement.votes();
    summary.message_bytes = measurement.message_bytes();
    if (scenario.participant.block_relay == BlockRelay::compact)
        summary.compact_blocks = measurement.compact_blocks();
    if (checkers) summary.checker_steps = checkers->steps();
    if (attack) summary.attack = attack->outcome(self);
    summary.deviations = deviations_of({wishes, scenario, census, summary.blocks.main_chain,
                                        summary.stalls, summary.throughput.window > Duration{}},
                                       summary.attack);
    summary.refused_orders = census.orders.refused();
    summary.was_undisturbed =
        !census.have_rates_changed && census.faults.first_disturbance().empty();
    return summary;
}

Summary::Blocks World::Parts::block_counts(BlockIndex tip) const {
    std::uint64_t mined_on_chain = 0;
    for (BlockIndex block = tip; block != genesis_index; block = facts.blocks()[block].parent) {
        mined_on_chain += measurement.history(block) != nullptr ? 1U : 0U;
    }
    const std::uint64_t invalid = measurement.blocks_invalid();
    return {.mined = measurement.blocks_mined(),
            .main_chain = facts.blocks()[tip].height.value,
            .stale = measurement.blocks_mined() - mined_on_chain - invalid,
            .invalid = invalid};
}

bool World::Parts::is_held(TransactionIndex payment) const {
    for (ParticipantId who = 0; who < engine.size(); ++who) {
        if (engine.is_honest(who) && engine.participant(who)->mempool().contains(payment)) {
            return true;
        }
    }
    return false;
}

namespace {

/// The sums of all unspent coins after a block, by owner, from the archive's table.
struct CountedCoins {
    Amount sum;
    std::uint64_t count = 0;
    boost::unordered_flat_map<PublicKeyHash, std::uint64_t, DigestHasher> by_owner;

    CountedCoins(const Archive& archive, BlockIndex tip) {
        archive.coins().for_each_unspent(
            tip, archive.blocks(), [this](CoinIndex, const Coin& coin) {
                ++count;
                sum.value += coin.output.amount.value;
                by_owner[coin.output.owner] += coin.output.amount.value;
            });
    }

    [[nodiscard]] Amount of(const PublicKeyHash& owner) const {
        const auto found = by_owner.find(owner);
        return found == by_owner.end() ? Amount{} : Amount{found->second};
    }
};

Amount fees_up_to(BlockIndex tip, const Archive& archive) {
    std::uint64_t fees = 0;
    for (BlockIndex block = tip; block != genesis_index; block = archive.blocks()[block].parent)
        fees += archive.sums(block).fees.value;
    return Amount{fees};
}

bool agrees(const LedgerAudit& audit, const Summary::Ledger& ledger) {
    return audit.recount() == ledger.coins && audit.coin_count() == ledger.coin_count &&
           audit.fees() == ledger.fees;
}

}  // namespace

CheckResult World::Parts::last_checks(BlockIndex tip) {
    if (!checkers) return std::nullopt;
    for (ParticipantId who = 0; who < engine.size(); ++who) {
        if (engine.is_honest(who)) checkers->finished(who, *engine.participant(who));
    }
    if (checkers->failure()) return checkers->failure();
    return checkers->audit().move_to(tip);
}

Result<Summary::Ledger, CheckFailure> World::Parts::count_ledger(BlockIndex tip) {
    if (auto wrong = last_checks(tip)) return unexpected{*std::move(wrong)};
    const CountedCoins coins{facts, tip};
    Summary::Ledger ledger;
    ledger.allocated = scheduled_supply(Height{0}, facts.parameters());
    ledger.issued = tip == genesis_index ? ledger.allocated : facts.sums(tip).supply;
    ledger.coins = coins.sum;
    ledger.coin_count = coins.count;
    ledger.fees = fees_up_to(tip, facts);
    if (checkers && !agrees(checkers->audit(), ledger))
        return unexpected{CheckFailure{"same_tip_same_ledger",
                                       "the archive's unspent coins differ from the audit's"}};
    std::uint64_t balances = ledger.coins.value;
    for (ParticipantId who = 0; who < engine.size(); ++who) {
        const Amount counted = coins.of(owners[who]);
        const Participant* participant = engine.participant(who);
        // A wallet knows its balance on this tip only if its participant is there.
        const bool is_there = participant != nullptr && participant->chain().tip() == tip;
        const Amount balance = is_there ? participant->balance().confirmed : counted;
        ledger.by_participant.push_back(balance);
        balances = balances - counted.value + balance.value;
    }
    ledger.balances = Amount{balances};
    ledger.balanced = ledger.issued == ledger.coins && ledger.balances == ledger.coins;
    return ledger;
}

}  // namespace bezant::sim
