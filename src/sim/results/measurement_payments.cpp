// SPDX-License-Identifier: Apache-2.0
// When payments arrive, and are confirmed, final and undone (docs/method.md, "Finality and stalls"
// and "Throughput").
#include <algorithm>

#include "sim/results/measurement.hpp"
#include "sim/results/waiting_times.hpp"
#include "sim/workload/payment_outcomes.hpp"

namespace bezant::sim {

void Measurement::payments_arrived(ParticipantId who, BlockIndex block, Time at) {
    for (const TransactionIndex payment : payments_of(block)) payment_arrived(who, payment, at);
}

/// Counts the first arrival of a payment at a participant.
void Measurement::payment_arrived(ParticipantId who, TransactionIndex payment, Time at) {
    Receiver& receiver = receivers_[who];
    const auto since = made_at(payment);
    if (!since || !receiver.payments.insert(payment.value) || *since < measured_from_) return;
    const auto start = std::ranges::upper_bound(receiver.starts, *since);
    if (start != receiver.starts.end() && *start <= at)
        ++payment_arrivals_.offline;
    else
        payment_arrivals_.times.add(at - *since);
}

void Measurement::add_throughput(Summary& summary, BlockIndex tip, Time end) const {
    const auto is_measured = [&](Time at) { return measured_from_ <= at && at <= end; };
    Summary::Throughput& throughput = summary.throughput;
    throughput.window = std::max(Duration{}, end - measured_from_);
    for (std::size_t i = 0; i < histories_.size(); ++i) {
        if (is_measured(histories_[i].confirmed_at(archive_.parameters())) &&
            archive_.blocks().is_ancestor(histories_[i].block, tip))
            throughput.confirmed += bodies_[i].size();
    }
    std::uint64_t early = 0;
    for (const Time at : made_) {
        if (is_measured(at)) ++throughput.offered;
        if (at != Time{} && at < measured_from_) ++early;
    }
    const std::uint64_t others = participants_ - 1;
    const std::uint64_t later = std::max(early, summary.transactions.created) - early;
    summary.payment_propagation =
        propagation_of(payment_arrivals_.times, later * others, payment_arrivals_.offline);
    summary.payment_propagation.warm_up = early * others;
}

/// Marks the blocks that a new tip of an honest participant makes final.
void Measurement::note_final(BlockIndex tip, Time at) {
    const BlockTree& blocks = archive_.blocks();
    const std::uint32_t height = blocks[tip].height.value;
    if (height < final_depth_) return;
    for (BlockIndex block = blocks.ancestor(tip, Height{height + 1 - final_depth_});
         block != genesis_index; block = blocks[block].parent) {
        const auto found = by_block_.find(block.value);
        if (found == by_block_.end()) continue;
        std::optional<Time>& final_at = histories_[found->second].final_at;
        if (final_at) return;
        final_at = at;
    }
}

/// Notes the payments that were final before a reorganisation, and that the new branch lacks.
void Measurement::note_undone(const TipChange& change) {
    const BlockTree& blocks = archive_.blocks();
    std::set<TransactionIndex> gone;
    for (const BlockIndex block : change.disconnected) {
        if (blocks[change.from].height.value + 1 - blocks[block].height.value < final_depth_)
            continue;
        for (const TransactionIndex payment : payments_of(block)) gone.insert(payment);
    }
    for (const BlockIndex block : change.connected)
        for (const TransactionIndex payment : payments_of(block)) gone.erase(payment);
    undone_.merge(gone);
}

std::span<const TransactionIndex> Measurement::payments_of(BlockIndex block) const {
    const auto found = by_block_.find(block.value);
    if (found == by_block_.end()) return {};
    return bodies_[found->second];
}

/// Adds to the undone payments those that were final and are not on the chain of this tip, and
/// returns their number. No reorganisation has shown them if their participant has stopped.
std::uint64_t Measurement::close_undone(BlockIndex tip) {
    std::set<TransactionIndex> lost;
    std::vector<std::size_t> main_chain;
    for (std::size_t i = 0; i < histories_.size(); ++i) {
        if (archive_.blocks().is_ancestor(histories_[i].block, tip))
            main_chain.push_back(i);
        else if (histories_[i].final_at)
            lost.insert(bodies_[i].begin(), bodies_[i].end());
    }
    for (const std::size_t i : main_chain)
        for (const TransactionIndex payment : bodies_[i]) lost.erase(payment);
    undone_.insert(lost.begin(), lost.end());
    return lost.size();
}

/// Returns the waits of the payments that a rival on the chain of this tip has made invalid. Each
/// ends with the first block that spends one of its coins.
std::vector<Wait> Measurement::waits_of_beaten(BlockIndex tip) const {
    const auto& payments = archive_.transactions();
    std::map<CoinIndex, std::pair<Time, TransactionIndex>> spent;
    for (std::size_t i = 0; i < histories_.size(); ++i) {
        if (!archive_.blocks().is_ancestor(histories_[i].block, tip)) continue;
        for (const TransactionIndex payment : bodies_[i]) {
            if (!payments.is_known(payment)) continue;
            for (const CoinIndex coin : payments[payment].spends)
                spent[coin] = {histories_[i].confirmed_at(archive_.parameters()), payment};
        }
    }
    std::vector<Wait> waits;
    payments.for_each_known([&](TransactionIndex payment, const TransactionFact& fact) {
        const auto since = made_at(payment);
        std::optional<Time> until;
        for (const CoinIndex coin : fact.spends)
            if (const auto rival = spent.find(coin);
                rival != spent.end() && rival->second.second != payment)
                until = std::min(until.value_or(rival->second.first), rival->second.first);
        if (since && since < until) waits.push_back({*since, until});
    });
    return waits;
}

void Measurement::add_payment_times(Summary& summary, BlockIndex tip, Time end,
                                    Duration stall_min) {
    std::vector<Wait> to_block;
    std::vector<Wait> to_finality;
    for (std::size_t i = 0; i < histories_.size(); ++i) {
        const BlockHistory& history = histories_[i];
        if (!archive_.blocks().is_ancestor(history.block, tip)) continue;
        const Time confirmed = history.confirmed_at(archive_.parameters());
        end = std::max(end, confirmed);
        for (const TransactionIndex payment : bodies_[i]) {
            const auto since = made_at(payment);
            if (!since) continue;
            to_block.push_back({*since, confirmed});
            to_finality.push_back({*since, history.final_at});
        }
    }
    for (const TransactionIndex payment : confirmable_payments(archive_, tip)) {
        const auto since = made_at(payment);
        if (!since) continue;
        to_block.push_back({*since, std::nullopt});
        to_finality.push_back({*since, std::nullopt});
    }

    Summary::Finality& finality = summary.finality;
    const auto after_warm_up = [&](std::vector<Wait> waits) {
        const std::size_t early =
            std::erase_if(waits, [&](const Wait& wait) { return wait.since < measured_from_; });
        Summary::Confirmation times = waiting_times(waits, end);
        times.warm_up = early;
        return times;
    };
    summary.confirmation = after_warm_up(to_block);
    finality.times = after_warm_up(std::move(to_finality));
    const std::uint64_t created = summary.transactions.created;
    finality.times.refused = summary.confirmation.refused =
        created - std::min<std::uint64_t>(created, to_block.size());
    if (!archive_.parameters().is_signed()) finality.confirmations = final_depth_;
    finality.lost = close_undone(tip);
    finality.undone = undone_.size();
    if (summary.confirmation.refused > 0)
        std::ranges::copy(waits_of_beaten(tip), std::back_inserter(to_block));
    summary.stalls = stalls_among(to_block, end, stall_min);
}

}  // namespace bezant::sim
