// SPDX-License-Identifier: Apache-2.0
#include "sim/results/measurement.hpp"

#include <algorithm>
#include <boost/unordered/unordered_flat_set.hpp>
#include <tuple>

#include "core/base/wide.hpp"
#include "core/participant/messages/message_codec.hpp"

namespace bezant::sim {

namespace {

constexpr std::uint32_t half = one_million / 2;
constexpr std::uint32_t nine_in_ten = one_million / 10 * 9;
constexpr std::uint32_t all_but_one_in_a_hundred = one_million / 100 * 99;

}  // namespace

void CompactCounts::arriving(const CompactBlock& message, BlockCopy copy, std::size_t bytes) {
    ++counts_.arrived;
    counts_.bytes += bytes;
    if (copy != BlockCopy::first) return;
    ++counts_.first;
    counts_.first_bytes += bytes;
    counts_.first_whole_bytes += whole_bytes(message.block);
}

void CompactCounts::arriving(const GetMissingTransactions& message) {
    ++counts_.incomplete;
    counts_.missing += message.positions.size();
}

void CompactCounts::arriving(const MissingTransactions& message, std::size_t bytes) {
    counts_.missing_bytes += bytes;
    counts_.incomplete_whole_bytes += whole_bytes(message.block);
}

void CompactCounts::whole_arriving(BlockCopy copy) {
    if (copy == BlockCopy::further) ++counts_.fetched_whole;
}

std::size_t CompactCounts::whole_bytes(BlockIndex block) const {
    // An adversary may name a block that has no body.
    return archive_.is_loaded(block) ? encoded_size(BlockMessage{.block = block}, archive_) : 0;
}

Summary::Propagation propagation_of(const Quantiles& times, std::uint64_t arrivals,
                                    std::uint64_t offline) {
    Summary::Propagation propagation{
        .samples = times.count(),
        .p50 = times.at(half),
        .p90 = times.at(nine_in_ten),
        .p99 = times.at(all_but_one_in_a_hundred),
        .curve = {},
        .offline = offline,
        .unobserved = arrivals - std::min(arrivals, times.count() + offline)};
    for (const Duration within : times.percentiles()) {
        const auto percent = static_cast<std::uint32_t>(propagation.curve.size() + 1);
        propagation.curve.push_back({.share_ppm = percent * (one_million / 100), .within = within});
    }
    return propagation;
}

void Measurement::arriving(ParticipantId from, ParticipantId to, const Message& message,
                           std::size_t bytes) {
    MessageCount& kind = messages_[message.index()];
    if (kind.count++ == 0) kind.name = name_of(message);
    kind.bytes += bytes;
    if (const auto* whole = std::get_if<BlockMessage>(&message)) {
        compact_.whole_arriving(note_copy(from, to, whole->block));
    } else if (const auto* compact = std::get_if<CompactBlock>(&message)) {
        compact_.arriving(*compact, note_copy(from, to, compact->block), bytes);
    } else if (const auto* request = std::get_if<GetMissingTransactions>(&message)) {
        compact_.arriving(*request);
    } else if (const auto* answer = std::get_if<MissingTransactions>(&message)) {
        compact_.arriving(*answer, bytes);
    }
}

void Measurement::noticed(ParticipantId who, const Notice& notice, Time at) {
    if (const auto* moved = std::get_if<TipMoved>(&notice)) {
        for (const BlockIndex block : moved->change.connected) accepted(who, block, at);
        for (const auto& dropped : moved->pool.dropped) turned_down_.insert(dropped.payment.value);
        retire_histories(moved->change.to);
        if (adversaries_.contains(who)) return;
        reorganisations_.add(moved->change.disconnected.size());
        if (honest_tips_.insert(moved->change.to.value)) note_final(moved->change.to, at);
        if (moved->change.disconnected.size() >= final_depth_) note_undone(moved->change);
    } else if (const auto* pooled = std::get_if<PaymentAccepted>(&notice)) {
        if (!pooled->from) made(who, pooled->payment, at);
        payment_arrived(who, pooled->payment, at);
    } else if (const auto* found = std::get_if<BlockMined>(&notice)) {
        mined(who, found->block, at);
    } else if (const auto* stale = std::get_if<BlockLeftStale>(&notice)) {
        accepted(who, stale->block, at);
    } else if (const auto* block = std::get_if<BlockRefused>(&notice)) {
        add_one(rejections_, to_text(block->rejection.reason));
        refused(block->block, block->rejection.reason);
    } else if (const auto* payment = std::get_if<PaymentRefused>(&notice)) {
        add_one(rejections_, to_text(payment->refusal));
        turned_down_.insert(payment->payment.value);
    } else if (const auto* peer = std::get_if<PeerDropped>(&notice)) {
        add_one(dropped_peers_, to_text(peer->misconduct));
    }
}

void Measurement::voted(ParticipantId who, const CastVote& vote) {
    add_one(votes_, vote.name());
    const auto found = by_block_.find(vote.block.value);
    if (vote.kind != CastVote::Kind::proposal || found == by_block_.end()) return;
    BlockHistory& history = histories_[found->second];
    if (!history.final_at) std::tie(history.round, history.proposer) = std::pair{vote.round, who};
}

void Measurement::mined(ParticipantId who, BlockIndex block, Time at) {
    const auto index = static_cast<std::uint32_t>(histories_.size());
    if (!by_block_.emplace(block.value, index).second) return;
    ++mined_;
    BlockHistory& history = histories_.emplace_back();
    history.block = block;
    history.miner = who;
    history.mined = at;
    history.reached.resize(participants_);
    history.hops.resize(participants_);
    fresh_.push_back({index, is_off_});
    const std::span<const TransactionIndex> payments = archive_.body(block).subspan(1);
    bodies_.emplace_back(payments.begin(), payments.end());
}

void Measurement::stopped(ParticipantId who) {
    is_off_[who] = true;
    for (Fresh& each : fresh_) {
        const BlockHistory& history = histories_[each.history];
        if (!history.reached[who])
            each.was_off[who] = true;
        else if (history.holders == 1)
            each.was_off.assign(participants_, true);
    }
}

void Measurement::made(ParticipantId who, TransactionIndex payment, Time at) {
    if (payment.value >= made_.size()) made_.resize(payment.value + 1);
    if (made_at(payment)) return;
    made_[payment.value] = at;
    receivers_[who].payments.insert(payment.value);
}

BlockCopy Measurement::note_copy(ParticipantId from, ParticipantId to, BlockIndex block) {
    const auto found = by_block_.find(block.value);
    if (found == by_block_.end()) return BlockCopy::of_no_use;
    BlockHistory& history = histories_[found->second];
    if (history.hops.empty() || history.miner == to) return BlockCopy::of_no_use;
    const bool is_first = history.hops[to] == 0;
    if (is_first) history.hops[to] = history.hops[from] + 1;
    if (history.reached[to]) return BlockCopy::of_no_use;
    return is_first ? BlockCopy::first : BlockCopy::further;
}

void Measurement::accepted(ParticipantId who, BlockIndex block, Time at) {
    const auto found = by_block_.find(block.value);
    if (found == by_block_.end()) return;
    BlockHistory& history = histories_[found->second];
    if (history.reached.empty() || history.reached[who]) return;
    history.reached[who] = at - history.mined;
    payments_arrived(who, block, at);
    if (who == history.miner && adversaries_.contains(who) && !archive_.parameters().is_signed())
        history.published = history.reached[who];
    const Duration after = at - history.published_at();
    ++history.holders;
    if (history.holders == half_of(participants_)) history.half = after;
    // A participant whose event came later may have had a faster disk.
    if (history.holders == nine_tenths_of(participants_))
        history.nine_tenths = std::max(after, history.half);
}

void Measurement::refused(BlockIndex block, Reason reason) {
    const auto found = by_block_.find(block.value);
    if (found == by_block_.end()) return;
    std::optional<Reason>& violation = histories_[found->second].violation;
    if (!violation) violation = reason;
}

// A block is mined after its parent, so the parent's verdict is there first.
std::uint64_t Measurement::blocks_invalid() const {
    boost::unordered_flat_set<std::uint32_t> invalid;
    for (const BlockHistory& history : histories_) {
        const BlockIndex parent = archive_.blocks()[history.block].parent;
        if (history.violation || invalid.contains(parent.value))
            invalid.insert(history.block.value);
    }
    return invalid.size();
}

void Measurement::retire_histories(BlockIndex tip) {
    const BlockTree& blocks = archive_.blocks();
    if (blocks[tip].height <= best_height_) return;
    best_height_ = blocks[tip].height;
    for (; !fresh_.empty(); fresh_.pop_front()) {
        BlockHistory& oldest = histories_[fresh_.front().history];
        const Height height = blocks[oldest.block].height;
        if (height.value + buried_depth > best_height_.value) return;
        const BlockIndex winner = blocks.ancestor(tip, height);
        if (is_still_spreading(winner)) return;
        if (winner == oldest.block) add_times(fresh_.front(), buried_);
        // Assigning {} would keep the memory.
        oldest.reached = decltype(oldest.reached){};
        oldest.hops = decltype(oldest.hops){};
    }
}

bool Measurement::is_still_spreading(BlockIndex block) const {
    const BlockHistory* found = history(block);
    for (ParticipantId who = 0; found != nullptr && who < found->reached.size(); ++who) {
        if (!found->reached[who] && !adversaries_.contains(who)) return true;
    }
    return false;
}

const BlockHistory* Measurement::history(BlockIndex block) const {
    const auto found = by_block_.find(block.value);
    return found == by_block_.end() ? nullptr : &histories_[found->second];
}

Summary::Propagation Measurement::propagation(BlockIndex tip) const {
    Arrivals all = buried_;
    for (const Fresh& each : fresh_) {
        if (archive_.blocks().is_ancestor(histories_[each.history].block, tip))
            add_times(each, all);
    }
    const std::uint64_t blocks = archive_.blocks()[tip].height.value;
    return propagation_of(all.times, blocks * (participants_ - 1), all.offline);
}

ChainFigures Measurement::chain_figures(BlockIndex tip, const Scenario& scenario,
                                        Time start) const {
    ChainFigures figures{scenario, reorganisations_};
    for (const BlockHistory& history : histories_) {
        if (archive_.blocks().is_ancestor(history.block, tip))
            figures.add(history.miner.value(), history.confirmed_at(archive_.parameters()) - start,
                        reward_of(archive_.sums(history.block)));
    }
    return figures;
}

void Measurement::add_times(const Fresh& block, Arrivals& arrivals) const {
    const BlockHistory& history = histories_[block.history];
    const Duration secret = history.published.value_or(Duration{});
    for (ParticipantId who = 0; who < participants_; ++who) {
        if (history.miner == who) continue;
        if (block.was_off[who])
            ++arrivals.offline;
        else if (history.reached[who])
            arrivals.times.add(*history.reached[who] - secret);
    }
}

void Measurement::add_one(Counts& counts, std::string_view name) {
    const auto found = counts.find(name);
    if (found == counts.end()) {
        counts.emplace(name, 1);
    } else {
        ++found->second;
    }
}

std::vector<Count> Measurement::counts_of(const Counts& counts) {
    std::vector<Count> result;
    for (const auto& [name, count] : counts) result.push_back({.name = name, .count = count});
    // By count, then by name.
    std::ranges::sort(result, [](const Count& left, const Count& right) {
        return std::tie(right.count, left.name) < std::tie(left.count, right.name);
    });
    return result;
}

std::vector<Count> Measurement::by_kind(std::uint64_t MessageCount::* member) const {
    std::vector<Count> result;
    for (const MessageCount& kind : messages_) {
        if (kind.count > 0)
            result.push_back({.name = std::string{kind.name}, .count = kind.*member});
    }
    return result;
}

std::uint64_t Measurement::message_bytes() const {
    std::uint64_t bytes = 0;
    for (const MessageCount& kind : messages_) bytes += kind.bytes;
    return bytes;
}

}  // namespace bezant::sim
